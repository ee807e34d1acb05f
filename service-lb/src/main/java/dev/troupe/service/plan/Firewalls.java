package dev.troupe.service.plan;

import dev.troupe.api.IpFamily;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The other firewalls on this machine, for one address family.
 *
 * @param iptables the kinds of iptables that are in use: {@code nft}, {@code legacy}
 * @param firewalld whether firewalld has rules
 * @param others chains of any other programs
 */
public record Firewalls(List<String> iptables, boolean firewalld, List<Chain> others) {
    /** What iptables calls its nftables variant. */
    public static final String NFT = "nft";

    /** The variant with tables of its own in the kernel. */
    public static final String LEGACY = "legacy";

    private static final String OURS = "troupe";
    private static final String FIREWALLD = "inet firewalld";
    private static final Pattern TABLE = Pattern.compile("table (\\S+ \\S+) \\{.*");
    private static final Pattern CHAIN = Pattern.compile("\\s+chain (\\S+) \\{.*");
    private static final Pattern HOOK = Pattern.compile("\\s+type filter hook (forward|input) .*");
    private static final Pattern REFUSAL = Pattern.compile("(counter packets \\d+ bytes \\d+ )?(drop|reject\\b.*)");

    public Firewalls {
        iptables = List.copyOf(iptables);
        others = List.copyOf(others);
    }

    /**
     * A chain that packets traverse.
     *
     * @param path as nft takes it: family, table and name
     * @param hook {@code forward} or {@code input}
     */
    public record Chain(String path, String hook) {
        /** Whether it belongs to iptables, or looks so if iptables is missing. */
        boolean isOfIptables(String ip) {
            return path.equals(ip + " filter " + hook.toUpperCase(Locale.ROOT));
        }
    }

    /**
     * @param chains the output of {@code nft list chains}
     * @param legacyTables the content of /proc/net/ip_tables_names, or of ip6_tables_names
     */
    public static Firewalls of(IpFamily family, String chains, String legacyTables) {
        String ip = NftFamily.of(family).ip();
        List<String> iptables = new ArrayList<>();
        List<Chain> others = new ArrayList<>();
        boolean firewalld = false;
        for (Chain chain : filters(ip, chains)) {
            if (chain.isOfIptables(ip)) {
                if (!iptables.contains(NFT)) {
                    iptables.add(NFT);
                }
            } else if (chain.path().startsWith(FIREWALLD + ' ')) {
                firewalld = true;
            } else {
                others.add(chain);
            }
        }
        if (legacyTables.lines().anyMatch("filter"::equals)) {
            iptables.add(LEGACY);
        }
        return new Firewalls(iptables, firewalld, others);
    }

    /** The chains of other programs that see incoming or forwarded packets of a family. */
    private static List<Chain> filters(String ip, String chains) {
        List<Chain> filters = new ArrayList<>();
        String table = "";
        String chain = "";
        for (String line : chains.lines().toList()) {
            Matcher inTable = TABLE.matcher(line);
            Matcher inChain = CHAIN.matcher(line);
            Matcher hook = HOOK.matcher(line);
            if (inTable.matches()) {
                table = inTable.group(1);
            } else if (inChain.matches()) {
                chain = inChain.group(1);
            } else if (hook.matches()
                    && (table.startsWith(ip + ' ') || table.startsWith("inet "))
                    && !table.contains(OURS)) {
                filters.add(new Chain(table + ' ' + chain, hook.group(1)));
            }
        }
        return filters;
    }

    /**
     * Whether a chain drops packets that match none of its rules: by its policy or its last rule.
     *
     * @param text the output of {@code nft list chain}
     */
    public static boolean refuses(String text) {
        List<String> lines = text.lines()
                .map(String::strip)
                .filter(line -> !line.isEmpty() && !line.equals("}"))
                .toList();
        return text.contains("policy drop;")
                || !lines.isEmpty() && REFUSAL.matcher(lines.getLast()).matches();
    }
}
