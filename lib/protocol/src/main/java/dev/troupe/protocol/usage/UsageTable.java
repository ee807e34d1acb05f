package dev.troupe.protocol.usage;

import dev.troupe.api.ApiException;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/** The answer of one node: the points of each source, by the start of their step. Not thread-safe. */
public final class UsageTable {
    /** The maximum number of points in the answer to one request, of all nodes together. */
    public static final int MAX_POINTS = 100_000;

    private final Map<UsageSource, NavigableMap<Long, UsagePoint>> series = new LinkedHashMap<>();
    private int size;

    /** The refusal of a request for more than {@link #MAX_POINTS}. */
    public static ApiException tooLarge() {
        return ApiException.tooLarge("the usage of this period has more than " + MAX_POINTS
                + " points; select a shorter period, or fewer pods");
    }

    /** @throws ApiException 413 if there are too many points */
    public void add(UsageSource source, long time, UsagePoint point) {
        series.computeIfAbsent(source, _ -> new TreeMap<>())
                .computeIfAbsent(time, _ -> {
                    if (++size > MAX_POINTS) {
                        throw tooLarge();
                    }
                    return new UsagePoint();
                })
                .add(point);
    }

    public Map<UsageSource, NavigableMap<Long, UsagePoint>> series() {
        return series;
    }

    /** The number of points. */
    public int size() {
        return size;
    }

    /** Adds what a query selects in frames. */
    public void read(InputStream frames, UsageQuery query) throws IOException {
        FrameReader reader = new FrameReader(frames, query::selects);
        while (reader.next()) {
            if (reader.time() >= query.from() && reader.time() < query.to()) {
                long time = UsageResolution.floor(reader.time(), query.step());
                reader.points((source, point) -> add(source, time, point));
            }
        }
    }

    /** The table as frames, for the way from a node. */
    public byte[] encode() {
        Map<Long, Map<UsageSource, UsagePoint>> frames = new TreeMap<>();
        series.forEach((source, points) -> points.forEach((time, point) ->
                frames.computeIfAbsent(time, _ -> new LinkedHashMap<>()).put(source, point)));
        FrameWriter writer = new FrameWriter(MAX_POINTS);
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        frames.forEach((time, points) -> out.writeBytes(writer.frame(time, 0, points)));
        return out.toByteArray();
    }

    /** Reads the result of {@link #encode}. */
    public static UsageTable decode(byte[] frames) throws IOException {
        UsageTable table = new UsageTable();
        FrameReader reader = new FrameReader(new ByteArrayInputStream(frames), _ -> true);
        while (reader.next()) {
            reader.points((source, point) -> table.add(source, reader.time(), point));
        }
        if (reader.validBytes() < frames.length) {
            throw new IOException("its answer is damaged after " + reader.validBytes() + " bytes");
        }
        return table;
    }
}
