package dev.troupe.persistence.replication.state;

import dev.troupe.api.Json;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A command and its sender. A sender repeats an entry until it has applied it, so the log may contain it several times.
 *
 * @param member the sender's id
 * @param incarnation counts the starts of the sender's JVM
 * @param number counts the commands of this incarnation
 */
public record LogEntry(String member, long incarnation, long number, LogCommand command) {
    private static final int FORMAT = 1;
    private static final String APPEND = LogCommand.Append.class.getSimpleName();

    private static final Map<String, Class<?>> COMMANDS = Stream.of(LogCommand.class.getPermittedSubclasses())
            .collect(Collectors.toMap(Class::getSimpleName, type -> type));

    /** The bytes in the log: format, sender and the command's name; then rows in binary form, or the command as JSON. */
    public byte[] encode() {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (DataOutputStream out = new DataOutputStream(bytes)) {
            out.writeByte(FORMAT);
            out.writeUTF(member);
            out.writeLong(incarnation);
            out.writeLong(number);
            out.writeUTF(command.getClass().getSimpleName());
            if (command instanceof LogCommand.Append(var jobs)) {
                write(jobs, out);
            } else {
                out.write(Json.mapper().writeValueAsBytes(command));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return bytes.toByteArray();
    }

    private static void write(List<List<LogRow>> jobs, DataOutputStream out) throws IOException {
        out.writeInt(jobs.size());
        for (List<LogRow> job : jobs) {
            out.writeInt(job.size());
            for (LogRow row : job) {
                out.writeUTF(row.persistenceId());
                out.writeLong(row.sequenceNumber());
                out.writeUTF(row.writer());
                out.writeLong(row.writtenAtMillis());
                out.writeUTF(row.adapterManifest());
                out.writeInt(row.serializerId());
                out.writeUTF(row.manifest());
                out.writeInt(row.payload().length);
                out.write(row.payload());
            }
        }
    }

    /** @throws IOException for an entry that this version does not know */
    public static LogEntry decode(InputStream bytes) throws IOException {
        DataInputStream in = new DataInputStream(bytes);
        int format = in.readByte();
        if (format != FORMAT) {
            throw new IOException("the entry has the format " + format + " of a newer version of Troupe");
        }
        String member = in.readUTF();
        long incarnation = in.readLong();
        long number = in.readLong();
        String name = in.readUTF();
        Class<?> type = COMMANDS.get(name);
        if (type == null) {
            throw new IOException("the command " + name + " is of a newer version of Troupe");
        }
        LogCommand command = name.equals(APPEND)
                ? new LogCommand.Append(readJobs(in))
                : (LogCommand) Json.mapper().readValue(in.readAllBytes(), type);
        return new LogEntry(member, incarnation, number, command);
    }

    private static List<List<LogRow>> readJobs(DataInputStream in) throws IOException {
        List<List<LogRow>> jobs = new ArrayList<>();
        for (int left = in.readInt(); left > 0; left--) {
            List<LogRow> job = new ArrayList<>(1);
            for (int rows = in.readInt(); rows > 0; rows--) {
                job.add(new LogRow(
                        in.readUTF(),
                        in.readLong(),
                        in.readUTF(),
                        in.readLong(),
                        in.readUTF(),
                        in.readInt(),
                        in.readUTF(),
                        in.readNBytes(in.readInt())));
            }
            jobs.add(job);
        }
        return jobs;
    }
}
