package dev.troupe.service.adapter;

import dev.troupe.host.network.Nftables;
import dev.troupe.service.port.PacketFilter;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs scripts with the nft command. Of a table that a script replaces, only what differs is changed. */
public final class NftCommand implements PacketFilter {
    private static final Logger LOG = LoggerFactory.getLogger(NftCommand.class);

    private final Nftables nftables;

    /** The nft of this host, in this process's network namespace. */
    public NftCommand() {
        this(List.of());
    }

    /** @param prefix a command that runs another one elsewhere, as {@code ip netns exec NAME} */
    NftCommand(List<String> prefix) {
        this.nftables = new Nftables(prefix, LOG::warn);
    }

    @Override
    public void apply(String script) throws IOException {
        nftables.apply(script);
    }

    @Override
    public Optional<String> check(String script) {
        return nftables.check(script);
    }
}
