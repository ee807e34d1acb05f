package dev.troupe.app.rules;

import static com.tngtech.archunit.base.DescribedPredicate.describe;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClass;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The allowed dependencies between modules, and the packages without Pekko. */
@Tag("thorough")
class ArchitectureTest {
    /** Each module and the modules of the project that it may use. */
    private static final Map<String, List<String>> MAY_USE = Map.ofEntries(
            Map.entry("api", List.of("api")),
            Map.entry("expression", List.of("api", "expression")),
            Map.entry("customresource", List.of("api", "expression", "customresource")),
            Map.entry("protocol", List.of("api", "protocol")),
            Map.entry("persistence", List.of("api", "protocol", "persistence")),
            Map.entry("resource", List.of("api", "customresource", "protocol", "controller", "resource", "rbac")),
            Map.entry("workload", List.of("api", "protocol", "controller", "resource", "workload")),
            Map.entry("node", List.of("api", "protocol", "controller", "resource", "node")),
            Map.entry("httpproxy", List.of("httpproxy")),
            Map.entry("pki", List.of("api", "protocol", "pki")),
            Map.entry("rbac", List.of("api", "protocol", "rbac")),
            Map.entry("serviceaccount", List.of("api", "protocol", "controller", "serviceaccount")),
            Map.entry("controller", List.of("api", "protocol", "controller")),
            Map.entry("lifecycle", List.of("api", "protocol", "controller", "lifecycle")),
            Map.entry("service", List.of("api", "protocol", "controller", "httpproxy", "resource", "service")),
            Map.entry("storage", List.of("api", "protocol", "controller", "resource", "storage")),
            Map.entry("scheduler", List.of("api", "protocol", "controller", "scheduler")),
            Map.entry("vxlan", List.of("api", "protocol", "controller", "vxlan")),
            Map.entry(
                    "apiserver",
                    List.of(
                            "api",
                            "expression",
                            "customresource",
                            "protocol",
                            "controller",
                            "pki",
                            "rbac",
                            "serviceaccount",
                            "httpproxy",
                            "apiserver")));

    private static final List<String> MODULES = List.of(
            "api",
            "expression",
            "customresource",
            "protocol",
            "controller",
            "lifecycle",
            "pki",
            "rbac",
            "serviceaccount",
            "httpproxy",
            "persistence",
            "resource",
            "workload",
            "node",
            "service",
            "storage",
            "scheduler",
            "vxlan",
            "apiserver",
            "app",
            "testkit");

    private static final Pattern WRITING = Pattern.compile(
            "java\\.nio\\.file\\.Files\\.(write|writeString|newOutputStream|newBufferedWriter|copy|move)\\("
                    + "|java\\.io\\.(FileOutputStream\\.<init>|FileWriter\\.<init>|File\\.renameTo)");

    private static final Set<String> MAY_WRITE_DIRECTLY = Set.of(
            "DurableFiles",
            // Drafts that get their name from DurableFiles.rename.
            "DataDirectory",
            "PostgresBinaries",
            "ProgramDownload",
            "ServerCertificate",
            "Watchdog",
            // Settings of the kernel.
            "BridgeNetfilter",
            "ConntrackSettings",
            "Forwarding",
            "LinuxPodNetwork",
            "NodeCgroup",
            "PodCgroups",
            "RouteLocalnet",
            // Logs and process ids.
            "ContainerdProcess",
            "EmbeddedPostgres",
            "LogRotation",
            "RotatingFile",
            // Files that each start of a node or a pod writes again, and temporary ones.
            "AtomicWriter",
            "ImageArchive",
            "ImageArchiveNormalizer",
            "LocalDisk",
            "OciRuntimeChoice",
            "PlainJars",
            "PodFolders",
            "ReadyFile",
            "WatchdogList");

    @Test
    void modulesDependInOneDirection() {
        MAY_USE.forEach((module, allowed) -> {
            String[] forbidden = MODULES.stream()
                    .filter(other -> !allowed.contains(other))
                    .map(other -> "dev.troupe." + other + "..")
                    .toArray(String[]::new);
            noClasses()
                    .that()
                    .resideInAPackage("dev.troupe." + module + "..")
                    .should()
                    .dependOnClassesThat()
                    .resideInAnyPackage(forbidden)
                    .allowEmptyShould(true)
                    .check(ProductClasses.ALL);
        });
    }

    /** The libraries of jvm-clients need other versions of Vert.x, Pekko and protobuf than Troupe. */
    @Test
    void theClientsUnderTestStayApart() {
        assertThat(Path.of("../jvm-clients/pom.xml"))
                .content()
                .doesNotContain("<parent>")
                .containsOnlyOnce("<groupId>dev.troupe</groupId>");
        assertThat(List.of(
                        "dev/troupe/clients/ClientTour.class",
                        "io/fabric8/kubernetes/client/KubernetesClient.class",
                        "io/kubernetes/client/Exec.class",
                        "org/apache/pekko/management/cluster/bootstrap/ClusterBootstrap.class"))
                .allSatisfy(
                        file -> assertThat(ClassLoader.getSystemResource(file)).isNull());
    }

    @Test
    void decisionsKnowNoActors() {
        noClasses()
                .that()
                .resideInAPackage("dev.troupe..plan..")
                .should()
                .dependOnClassesThat()
                .resideInAPackage("org.apache.pekko..")
                .check(ProductClasses.ALL);
    }

    /** Started programs must not get the whole environment; kubectl is the user's own program and may. */
    @Test
    void programsAreStartedInOneWay() {
        noClasses()
                .that()
                .doNotHaveSimpleName("Programs")
                .and()
                .resideOutsideOfPackages("dev.troupe.testkit..", "dev.troupe.apiserver.client..")
                .and()
                .doNotHaveSimpleName("KubectlCommand")
                .should()
                .callConstructor(ProcessBuilder.class, List.class)
                .orShould()
                .callConstructor(ProcessBuilder.class, String[].class)
                .check(ProductClasses.ALL);
    }

    /** A file that must survive a power failure is written and renamed by DurableFiles. */
    @Test
    void filesAreWrittenInOneWay() {
        noClasses()
                .that(describe("write lasting files", type -> !MAY_WRITE_DIRECTLY.contains(outermostName(type))))
                .and()
                .resideOutsideOfPackage("dev.troupe.testkit..")
                .should()
                .callCodeUnitWhere(describe(
                        "it writes or renames a file",
                        call -> WRITING.matcher(call.getTarget().getFullName()).lookingAt()))
                .because("DurableFiles does that, unless the class is in MAY_WRITE_DIRECTLY")
                .check(ProductClasses.ALL);
    }

    private static String outermostName(JavaClass type) {
        return type.getEnclosingClass().map(ArchitectureTest::outermostName).orElseGet(type::getSimpleName);
    }

    @Test
    void objectsKnowNoActors() {
        noClasses()
                .that()
                .resideInAPackage("dev.troupe.api..")
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage("org.apache.pekko..", "io.vertx..")
                .check(ProductClasses.ALL);
    }
}
