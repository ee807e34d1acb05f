package dev.troupe.host.network;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A table as {@code nft --stateless list} prints it. Two listings of the same nft spell equal things alike, so they are
 * compared as text.
 *
 * @param name with its family, as {@code ip troupe}
 * @param sets sets and maps by name
 */
record NftTable(String name, Map<String, ElementSet> sets, Map<String, Chain> chains) {
    private static final Pattern BLOCK = Pattern.compile("\t(set|map|chain) (\\S+) \\{");
    private static final String ELEMENTS = "elements = {";

    /**
     * @param kind {@code set} or {@code map}
     * @param declaration its type and options
     * @param elements empty if packets add them
     */
    record ElementSet(String kind, String declaration, Set<String> elements) {}

    /** @param declaration hook and policy; empty unless it is a base chain */
    record Chain(String declaration, List<String> rules) {}

    /** Finds a table in a listing; empty if it is missing, or has other parts than sets, maps and chains. */
    static Optional<NftTable> parse(String name, String listing) {
        List<String> lines = listing.lines()
                .dropWhile(line -> !line.equals("table " + name + " {"))
                .takeWhile(line -> !line.equals("}"))
                .filter(line -> !line.isBlank())
                .toList();
        NftTable table = new NftTable(name, new LinkedHashMap<>(), new LinkedHashMap<>());
        int begin = 1;
        while (begin < lines.size()) {
            Matcher block = BLOCK.matcher(lines.get(begin));
            int length = lines.subList(begin, lines.size()).indexOf("\t}");
            if (!block.matches() || length < 0) {
                return Optional.empty();
            }
            List<String> body = lines.subList(begin + 1, begin + length).stream()
                    .map(String::strip)
                    .toList();
            if (block.group(1).equals("chain")) {
                table.chains.put(block.group(2), chain(body));
            } else {
                table.sets.put(block.group(2), set(block.group(1), body));
            }
            begin += length + 1;
        }
        return lines.isEmpty() ? Optional.empty() : Optional.of(table);
    }

    private static Chain chain(List<String> body) {
        return !body.isEmpty() && body.getFirst().startsWith("type ")
                ? new Chain(body.getFirst(), body.subList(1, body.size()))
                : new Chain("", body);
    }

    private static ElementSet set(String kind, List<String> body) {
        List<String> options =
                body.stream().takeWhile(line -> !line.startsWith(ELEMENTS)).toList();
        String listed = String.join(" ", body.subList(options.size(), body.size()));
        boolean dynamic =
                options.stream().anyMatch(option -> option.startsWith("flags ") && option.contains("timeout"));
        Set<String> elements = new LinkedHashSet<>();
        if (!dynamic && !listed.isEmpty()) {
            for (String element :
                    listed.substring(ELEMENTS.length(), listed.length() - 1).split(",", -1)) {
                elements.add(element.strip());
            }
        }
        return new ElementSet(kind, String.join("; ", options) + ";", elements);
    }

    /**
     * The script that makes this table equal to the wanted one, and touches only what differs.
     *
     * @return no script if a type or hook differs, which the kernel cannot change
     */
    Optional<String> changeTo(NftTable wanted) {
        if (!hasDeclarationsOf(wanted)) {
            return Optional.empty();
        }
        // References are removed before their targets, and added after them.
        List<String> lines = new ArrayList<>();
        elements("delete", this, wanted, lines);
        wanted.sets.forEach((set, content) -> {
            if (!sets.containsKey(set)) {
                lines.add(command("add " + content.kind(), set) + " { " + content.declaration() + " }");
            }
        });
        wanted.chains.forEach((chain, content) -> {
            if (!chains.containsKey(chain)) {
                lines.add(command("add chain", chain) + " { " + content.declaration() + " }");
            }
        });
        chains.forEach((chain, content) -> {
            if (!content.equals(wanted.chains.get(chain))) {
                lines.add(command("flush chain", chain));
            }
        });
        wanted.chains.forEach((chain, content) -> {
            if (!content.equals(chains.get(chain))) {
                content.rules().forEach(rule -> lines.add(command("add rule", chain) + " " + rule));
            }
        });
        elements("add", wanted, this, lines);
        sets.forEach((set, content) -> {
            if (!wanted.sets.containsKey(set)) {
                lines.add(command("delete " + content.kind(), set));
            }
        });
        chains.keySet().stream()
                .filter(chain -> !wanted.chains.containsKey(chain))
                .forEach(chain -> lines.add(command("delete chain", chain)));
        return Optional.of(lines.isEmpty() ? "" : String.join("\n", lines) + "\n");
    }

    private boolean hasDeclarationsOf(NftTable wanted) {
        return wanted.sets.entrySet().stream()
                        .allMatch(set -> sets.getOrDefault(set.getKey(), set.getValue())
                                .declaration()
                                .equals(set.getValue().declaration()))
                && wanted.chains.entrySet().stream()
                        .allMatch(chain -> chains.getOrDefault(chain.getKey(), chain.getValue())
                                .declaration()
                                .equals(chain.getValue().declaration()));
    }

    /** One line for each set with the elements that only {@code some} has. */
    private void elements(String verb, NftTable some, NftTable others, List<String> lines) {
        some.sets.forEach((set, content) -> {
            ElementSet other = others.sets.get(set);
            List<String> only = content.elements().stream()
                    .filter(element -> other == null || !other.elements().contains(element))
                    .map(element -> verb.equals("add") ? element : element.split(" : ", 2)[0])
                    .toList();
            if (!only.isEmpty()) {
                lines.add(command(verb + " element", set) + " { " + String.join(", ", only) + " }");
            }
        });
    }

    private String command(String verb, String object) {
        return verb + " " + name + " " + object;
    }
}
