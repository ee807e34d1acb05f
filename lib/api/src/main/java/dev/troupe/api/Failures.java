package dev.troupe.api;

import java.io.EOFException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.ConnectException;
import java.net.UnknownHostException;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.UnresolvedAddressException;
import java.nio.file.AccessDeniedException;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.FileSystemLoopException;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.nio.file.NotLinkException;
import java.util.Locale;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/** Converts exceptions to readable messages for events, statuses, responses and logs. */
public final class Failures {
    private Failures() {}

    /** Returns the failure without the wrappers that completion stages add. */
    public static Throwable cause(Throwable failure) {
        Throwable cause = failure;
        while ((cause instanceof CompletionException || cause instanceof ExecutionException)
                && cause.getCause() != null) {
            cause = cause.getCause();
        }
        return cause;
    }

    /**
     * Returns the error and its subject, as in {@code cgroup /troupe/node-1: Read-only file system}. Java's own
     * messages are often incomplete: those of file operations contain only the path, and others are null.
     */
    public static String text(Throwable failure) {
        Throwable cause = cause(failure);
        if (cause instanceof FileSystemException file) {
            return file.getFile() == null ? reason(file) : reason(file) + ": " + files(file);
        }
        String message = cause.getMessage();
        if (isFaultOfOurs(cause)) {
            return cause.getClass().getSimpleName() + (message == null ? "" : ": " + message);
        }
        Throwable beneath = cause.getCause();
        if (message == null || message.isBlank()) {
            return beneath == null ? withoutMessage(cause) : text(beneath);
        }
        if (cause instanceof UnknownHostException && !message.contains(" ")) {
            return "Unknown host: " + message;
        }
        return beneath == null ? message : joined(message, cause(beneath));
    }

    /** Developers need the exception's name to fix a defect. */
    private static boolean isFaultOfOurs(Throwable cause) {
        return cause instanceof NullPointerException
                || cause instanceof ClassCastException
                || cause instanceof IndexOutOfBoundsException
                || cause instanceof Error;
    }

    /** A message may describe only the operation, and the exception's cause the reason for the failure. */
    private static String joined(String message, Throwable beneath) {
        if (message.equals(beneath.toString())) {
            return text(beneath);
        }
        if (!(beneath instanceof IOException || beneath instanceof UncheckedIOException)) {
            return message;
        }
        String why = text(beneath);
        if (beneath instanceof FileSystemException file) {
            if (message.contains(reason(file))) {
                return message;
            }
            why = file.getFile() != null && message.contains(files(file)) ? reason(file) : why;
        }
        return message.contains(why) ? message : message + ": " + why;
    }

    private static String files(FileSystemException failure) {
        return failure.getOtherFile() == null ? failure.getFile() : failure.getFile() + " -> " + failure.getOtherFile();
    }

    private static String reason(FileSystemException failure) {
        @Nullable String told = failure.getReason();
        if (told != null && !told.isBlank()) {
            return told;
        }
        return switch (failure) {
            case NoSuchFileException missing -> "No such file or directory";
            case AccessDeniedException denied -> "Permission denied";
            case FileAlreadyExistsException exists -> "File exists";
            case DirectoryNotEmptyException full -> "Directory not empty";
            case NotDirectoryException file -> "Not a directory";
            case NotLinkException file -> "Not a symbolic link";
            case FileSystemLoopException loop -> "Too many levels of symbolic links";
            default -> words(failure);
        };
    }

    private static String withoutMessage(Throwable failure) {
        return switch (failure) {
            case ConnectException refused -> "Cannot connect";
            case ClosedChannelException closed -> "The connection is closed";
            case EOFException end -> "It ended too early";
            case TimeoutException late -> "Timed out";
            case UnresolvedAddressException unknown -> "Unknown host";
            case CancellationException cancelled -> "Cancelled";
            case InterruptedException interrupted -> "Interrupted";
            default -> words(failure);
        };
    }

    /** Converts the exception's name to words: {@code NoSuchElementException} is "No such element". */
    private static String words(Throwable failure) {
        String name = failure.getClass().getSimpleName().replaceFirst("(Exception|Error|Failure)$", "");
        if (name.isEmpty()) {
            return failure.getClass().getName();
        }
        String spaced = name.replaceAll("(?<=[a-z])(?=[A-Z])", " ").toLowerCase(Locale.ROOT);
        return Character.toUpperCase(spaced.charAt(0)) + spaced.substring(1);
    }
}
