package dev.troupe.testqueue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import org.w3c.dom.Element;
import org.w3c.dom.NodeList;
import org.xml.sax.SAXException;

/** What the tests of some jobs have found. */
record JobResult(int passed, int skipped, List<Failed> failures) {
    static final JobResult NOTHING = new JobResult(0, 0, List.of());

    /** @param logs the directory of its job */
    record Failed(String test, String cause, Path logs) {}

    /** Reads JUnit's reports. A JVM that has left none has failed, whatever its exit code. */
    static JobResult read(Path logs, int exitCode) {
        JobResult result = NOTHING;
        try (Stream<Path> files = Files.list(logs)) {
            List<Path> reports = files.filter(
                            file -> file.getFileName().toString().matches("TEST-.*\\.xml"))
                    .toList();
            for (Path report : reports) {
                Element suite =
                        parsers().newDocumentBuilder().parse(report.toFile()).getDocumentElement();
                result = children(suite, "testcase").map(test -> of(test, logs)).reduce(result, JobResult::plus);
            }
            if (!reports.contains(logs.resolve("TEST-junit-jupiter.xml"))
                    || exitCode != 0 && result.failures.isEmpty()) {
                return result.plus(
                        failed("the JVM", "it has ended with exit code " + exitCode + " and no result", logs));
            }
            return result;
        } catch (IOException | ParserConfigurationException | SAXException e) {
            return failed("the JVM", "its report cannot be read: " + e, logs);
        }
    }

    /** A long message has more escaped characters than the JDK's limits allow. */
    private static DocumentBuilderFactory parsers() {
        DocumentBuilderFactory factory = DocumentBuilderFactory.newInstance();
        factory.setAttribute("jdk.xml.maxGeneralEntitySizeLimit", "0");
        factory.setAttribute("jdk.xml.totalEntitySizeLimit", "0");
        return factory;
    }

    static JobResult ofCommand(TestJob job, Path logs, int exitCode) {
        return exitCode == 0
                ? NOTHING
                : failed("./troupe " + job.name(), "it has ended with exit code " + exitCode, logs);
    }

    private static JobResult of(Element test, Path logs) {
        String name = test.getAttribute("classname").replaceFirst(".*\\.", "") + '#' + test.getAttribute("name");
        return Stream.concat(children(test, "failure"), children(test, "error"))
                .findFirst()
                .map(cause -> failed(name, cause.getTextContent(), logs))
                .orElse(
                        children(test, "skipped").findAny().isPresent()
                                ? new JobResult(0, 1, List.of())
                                : new JobResult(1, 0, List.of()));
    }

    private static JobResult failed(String test, String cause, Path logs) {
        return new JobResult(0, 0, List.of(new Failed(test, cause, logs)));
    }

    private static Stream<Element> children(Element parent, String name) {
        NodeList found = parent.getElementsByTagName(name);
        return IntStream.range(0, found.getLength()).mapToObj(index -> (Element) found.item(index));
    }

    JobResult plus(JobResult other) {
        List<Failed> all = new ArrayList<>(failures);
        all.addAll(other.failures);
        return new JobResult(passed + other.passed, skipped + other.skipped, all);
    }

    /** A run without a test is a mistake in its selection. */
    boolean isGreen() {
        return failures.isEmpty() && passed > 0;
    }

    String count() {
        return passed + " passed, " + failures.size() + " failed" + (skipped > 0 ? ", " + skipped + " skipped" : "");
    }
}
