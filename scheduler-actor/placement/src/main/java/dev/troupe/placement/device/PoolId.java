package dev.troupe.placement.device;

/** Names a pool in the whole cluster. */
record PoolId(String driver, String name) {
    @Override
    public String toString() {
        return driver + '/' + name;
    }
}
