package dev.troupe.addons;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Json;
import dev.troupe.api.ResourceKey;
import dev.troupe.host.file.FileTrees;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Add-ons delete and overwrite nothing on a doubt. */
@Tag("thorough")
class AddOnDoubtsTest extends AddOnsFixture {
    private void waitFiveMinutes() {
        for (int scan = 0; scan < 150; scan++) {
            nodes.values().forEach(AddOns::scan);
        }
        settle();
    }

    private void move(String from, String to) throws IOException {
        Files.move(directory.resolve(from), directory.resolve(to));
    }

    private void assertEvent(String... parts) {
        assertThat(events.messages("FailedApply"))
                .anySatisfy(message -> assertThat(message).contains(parts));
    }

    private void restore() {
        control.cluster.skipToNextEra();
        create("Namespace", "first-write");
        restart("n1");
    }

    @Test
    void aBrokenLinkAndAnotherEmptyDirectoryDeleteNothing() throws IOException {
        write("checkout/deep/a.yaml", 0, map("linked", "x"));
        Files.createSymbolicLink(directory.resolve("n1/apps"), directory.resolve("checkout"));
        write("n2/a.yaml", 0, map("mounted", "x"));
        settle();
        move("checkout", "away");
        move("n2", "unmounted");
        Files.createDirectory(directory.resolve("n2"));
        waitFiveMinutes();
        Files.createDirectory(directory.resolve("checkout"));
        waitFiveMinutes();
        assertThat(maps()).containsExactly("linked=x", "mounted=x");
        assertEvent("apps/deep/a.yaml", "not deleted", "/configmaps/linked");

        move("unmounted/a.yaml", "n2/a.yaml");
        settle();
        Files.delete(directory.resolve("n2/a.yaml"));
        settle();
        assertThat(maps()).containsExactly("linked=x");
    }

    @Test
    void aRemovedDirectoryAndAllFilesAtOnceCountAfterFiveMinutesByNoClock() throws IOException {
        write("n1/apps/a.yaml", 0, map("a", "x"));
        write("n2/b.yaml", 0, map("b", "x"));
        write("n2/c.yaml", 0, map("c", "x"));
        settle();
        FileTrees.delete(directory.resolve("n1/apps"));
        move("n2/b.yaml", "b");
        move("n2/c.yaml", "c");
        clock.advance(Duration.ofDays(30));
        settle();
        assertThat(maps()).hasSize(3);
        waitFiveMinutes();
        assertThat(control.cluster.committed("configmaps")).isEmpty();
    }

    @Test
    void whatHasLeftWhileTheNodeWasDownStaysUntilSomebodyDeletesIt() throws IOException {
        write("n1/a.yaml", 0, map("one", "x") + map("two", "x"));
        write("n1/b.yaml", 0, map("three", "x"));
        write("n1/c.yaml", 0, map("renamed", "x"));
        settle();
        write("n1/a.yaml", 1, map("one", "z"));
        move("n1/b.yaml", "b");
        move("n1/c.yaml", "n1/d.yaml");
        restart("n1");
        waitFiveMinutes();
        assertThat(maps()).containsExactly("one=z", "renamed=x", "three=x", "two=x");
        assertEvent("b.yaml", "not deleted", "/configmaps/three");

        control.cluster.remove(key("three"));
        move("n1/d.yaml", "d");
        settle();
        assertThat(control.cluster.committed("configmaps"))
                .extracting(map -> map.key().name().replaceFirst("-yaml-.*", ""))
                .containsExactlyInAnyOrder("one", "two", "add-on-a");
    }

    @ParameterizedTest
    @CsvSource({"n1, 0", "n1, 9", "n2, 9"})
    void aRestoredFileRevertsNothingUntilItIsTouched(String node, int minute) throws IOException {
        write("n1/a.yaml", 5, map("one", "new") + map("added", "x"));
        settle();
        write(node + "/a.yaml", minute, map("one", "old") + map("withdrawn", "x"));
        restore();
        nodes.clear(); // the new machine is the only one
        for (int start = 0; start < 2; start++) {
            restart(node);
            settle();
        }
        assertThat(maps()).containsExactly("added=x", "one=new");
        assertEvent("a.yaml differs", "touch");

        write(node + "/a.yaml", 10, map("one", "old") + map("withdrawn", "x"));
        settle();
        assertThat(maps()).containsExactly("added=x", "one=old", "withdrawn=x");
    }

    @Test
    void aFileThatAgreesAfterARestorationGetsNoNewTimeAndIsTrustedAgain() throws IOException {
        write("n1/a.yaml", 0, map("one", "old"));
        write("n2/a.yaml", 1, map("one", "new"));
        settle();
        write("n1/a.yaml", 9, map("one", "old"));
        restore();
        settle();
        assertThat(maps()).containsExactly("one=new");
        write("n1/a.yaml", 10, map("one", "newest"));
        restart("n1");
        settle();
        assertThat(maps()).containsExactly("one=newest");
    }

    @Test
    void anInventoryOfTheFirstReleaseIsReadAndOrdersNoDeletion() throws IOException {
        write("n1/a.yaml", 0, map("one", "x"));
        settle();
        control.cluster.edit(control.cluster.committed("configmaps").getLast().key(), inventory -> {
            ObjectNode data = Json.child(inventory, "data").remove(List.of("era", "ran"));
            data.put("leaving", Json.text(data, "wanted")).put("wanted", "");
        });
        move("n1/a.yaml", "a");
        restart("n1");
        settle();
        assertThat(maps()).containsExactly("one=x");
        assertEvent("a.yaml", "not deleted");
    }

    @Test
    void aFileOfAnotherToolHoldsNothingBackButAMistypedManifestDoes() throws IOException {
        write("n1/a.yaml", 0, map("one", "x") + map("two", "x"));
        write("n1/b.yaml", 0, map("three", "x"));
        settle();
        move("n1/a.yaml", "a");
        write("n1/kustomization.yaml", 1, "resources: [one.yaml]");
        write("n1/b.yaml", 1, map("three", "x") + map("two", "x").replace("ConfigMap", "ConfigMapp"));
        settle();
        assertThat(maps()).containsExactly("three=x", "two=x");
        assertEvent("/configmaps/two is not deleted", "b.yaml");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            namespaces | '' | shop | {apiVersion: v1, kind: Namespace, metadata: {name: shop}}
            persistentvolumeclaims | default | data | {apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: data}, \
            spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Mi}}}}
            persistentvolumes | '' | disk | {apiVersion: v1, kind: PersistentVolume, metadata: {name: disk}, \
            spec: {accessModes: [ReadWriteOnce], capacity: {storage: 1Mi}, hostPath: {path: /srv/disk}}}
            customresourcedefinitions.apiextensions.k8s.io | '' | gears.example.com | {apiVersion: apiextensions.k8s.io/v1, \
            kind: CustomResourceDefinition, metadata: {name: gears.example.com}, spec: {group: example.com, scope: Cluster, \
            names: {kind: Gear, plural: gears}, versions: [{name: v1, served: true, storage: true, \
            schema: {openAPIV3Schema: {type: object}}}]}}
            """)
    void anObjectThatHoldsDataOutlivesItsFile(String resource, String namespace, String name, String manifest)
            throws IOException {
        ResourceKey key = new ResourceKey(resource, namespace, name);
        write("n1/a.yaml", 0, manifest + '\n' + map("one", "x"));
        settle();
        move("n1/a.yaml", "a");
        settle();
        assertThat(maps()).isEmpty();
        assertThat(control.cluster.existing(key).header().terminating()).isFalse();
        assertEvent('/' + name + " is not deleted", "kubectl");

        control.cluster.edit(key, tree -> Json.child(tree, "metadata").remove("annotations"));
        settle();
        assertThat(control.cluster.committed("configmaps"))
                .as("the inventory is gone")
                .isEmpty();
        assertThat(control.cluster.existing(key).header().terminating()).isFalse();
    }

    @Test
    void aKeptNamespaceCanBeReleasedAfterARestart() throws IOException {
        ResourceKey shop = new ResourceKey("namespaces", "", "shop");
        write("n1/a.yaml", 0, "{apiVersion: v1, kind: Namespace, metadata: {name: shop}}");
        settle();
        move("n1/a.yaml", "a");
        settle();
        restart("n1");
        control.cluster.edit(shop, tree -> Json.child(tree, "metadata").remove("annotations"));
        settle();

        assertThat(control.cluster.committed("configmaps"))
                .as("the inventory is gone")
                .isEmpty();
        assertThat(control.cluster.existing(shop).header().terminating()).isFalse();
    }

    @Test
    void theDirectoryOfStaticPodsHasNoAddOns() throws IOException {
        write("n1/a.yaml", 0, map("before", "x"));
        settle();
        Files.createSymbolicLink(directory.resolve("static"), directory.resolve("n1"));
        write("n1/b.yaml", 0, map("after", "x"));
        waitFiveMinutes();
        assertThat(maps()).containsExactly("before=x");
    }
}
