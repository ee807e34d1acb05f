package dev.troupe.node.device;

/** Why a pod cannot have the devices of a plugin now. The message names the plugin by its resource. */
final class PluginFailure extends RuntimeException {
    private static final long serialVersionUID = 1;
    private static final int LONGEST = 800;

    PluginFailure(String resource, String why) {
        super(shortened("device plugin " + resource + ": " + why));
    }

    /** The plugin chooses parts of the text, and it goes into events. */
    private static String shortened(String text) {
        return text.length() > LONGEST ? text.substring(0, LONGEST) + "..." : text;
    }
}
