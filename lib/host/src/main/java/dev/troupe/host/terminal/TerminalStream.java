package dev.troupe.host.terminal;

import java.io.PrintStream;
import java.util.Arrays;
import java.util.Locale;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The standard output or error of commands. It escapes every text, so that no command can forget it; the texts that
 * {@code printf} inserts also stay in their line. Bytes pass unchanged, and with them the colours of the help.
 */
public final class TerminalStream extends PrintStream {
    public TerminalStream(PrintStream target) {
        super(target, true, target.charset());
    }

    /** Prints messages that contain texts of users, as {@link TerminalText#message} describes. */
    public static Consumer<String> messages(PrintStream target) {
        return text -> target.println(TerminalText.message(text));
    }

    /** In a subclass, {@code println} and {@code printf} call this method too. */
    @Override
    public void print(@Nullable String text) {
        super.print(TerminalText.lines(String.valueOf(text)));
    }

    @Override
    public void print(@Nullable Object value) {
        print(String.valueOf(value));
    }

    @Override
    public PrintStream format(String format, Object... arguments) {
        return format(Locale.getDefault(Locale.Category.FORMAT), format, arguments);
    }

    @Override
    public PrintStream format(Locale locale, String format, Object... arguments) {
        Object[] shown = Arrays.stream(arguments)
                .map(argument -> argument instanceof String text ? TerminalText.line(text) : argument)
                .toArray();
        print(String.format(locale, format, shown));
        return this;
    }
}
