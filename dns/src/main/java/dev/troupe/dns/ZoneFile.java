package dev.troupe.dns;

import dev.troupe.host.file.DurableFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.xbill.DNS.Master;
import org.xbill.DNS.Record;

/** All records of the cluster in a master file (RFC 1035, section 5), which other versions of Troupe read too. */
final class ZoneFile {
    private ZoneFile() {}

    static void write(Path file, ClusterNames names) throws IOException {
        String text = names.records().map(record -> record + "\n").collect(Collectors.joining());
        DurableFiles.write(file, DurableFiles.Access.PRIVATE, text);
    }

    static List<Record> read(Path file) throws IOException {
        List<Record> records = new ArrayList<>();
        try (Master zone = new Master(file.toString())) {
            zone.disableIncludes();
            for (Record record = zone.nextRecord(); record != null; record = zone.nextRecord()) {
                records.add(record);
            }
        }
        return records;
    }
}
