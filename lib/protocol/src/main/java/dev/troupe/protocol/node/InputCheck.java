package dev.troupe.protocol.node;

/** Tells whether a command's input has stayed open until its end. A runtime may close it earlier, and still report a success. */
@FunctionalInterface
public interface InputCheck {
    /** For streams without input, and for those that another node checks. */
    InputCheck NONE = () -> true;

    /** Must be called at most once, after the runtime has sent the command's result. */
    boolean stayedOpen();
}
