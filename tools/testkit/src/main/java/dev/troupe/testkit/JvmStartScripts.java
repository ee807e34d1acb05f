package dev.troupe.testkit;

/**
 * Shell scripts that start {@code java} with their arguments, and treat its memory by the rules of two popular images. The variable
 * {@code LIMIT_MIB} tells them the container's limit.
 */
public final class JvmStartScripts {
    /** What {@link #PAKETO} needs beside the heap: 240 MiB of code, 250 stacks, 10 MiB of direct buffers and 60 MiB of classes. */
    public static final int PAKETO_REST_MIB = 560;

    /** It looks for {@code -Xmx} only in {@code JAVA_TOOL_OPTIONS}, refuses one that leaves too little, and else gives the heap all the rest. */
    public static final String PAKETO = """
            room=$((LIMIT_MIB - LIMIT_MIB * ${BPL_JVM_HEAD_ROOM:-0} / 100 - REST))
            heap=$(echo "$JAVA_TOOL_OPTIONS" | sed -n 's/.*-Xmx\\([0-9]*\\)m.*/\\1/p')
            if [ -z "$heap" ]; then
              export JAVA_TOOL_OPTIONS="$JAVA_TOOL_OPTIONS -Xmx$((room * 1024))K"
            elif [ "$heap" -gt "$room" ]; then
              echo "a heap of $heap MiB does not fit in $room MiB"
              exit 1
            fi
            exec java "$@"
            """.replace("REST", Integer.toString(PAKETO_REST_MIB));

    /** It takes options only from {@code ES_JAVA_OPTS}, gives the heap half of the limit without them, and refuses a heap that can grow. */
    public static final String ELASTICSEARCH = """
            unset _JAVA_OPTIONS JAVA_TOOL_OPTIONS
            options="-Xms$((LIMIT_MIB / 2))m -Xmx$((LIMIT_MIB / 2))m $ES_JAVA_OPTS"
            sizes=$(java $options -XX:+PrintFlagsFinal -version 2>/dev/null | awk '$2 ~ /^(Initial|Max)HeapSize$/ {print $4}')
            if [ "$(echo "$sizes" | uniq | wc -l)" != 1 ]; then
              echo "the initial and the maximum heap differ:" $sizes
              exit 1
            fi
            exec java $options "$@"
            """;

    private JvmStartScripts() {}
}
