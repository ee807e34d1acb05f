package dev.troupe.cli.command;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.api.Failures;
import dev.troupe.api.codec.TextFile;
import dev.troupe.api.codec.YamlDocuments;
import dev.troupe.apicommands.CommandRunner;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Stack;
import java.util.stream.Stream;
import picocli.CommandLine.IParameterPreprocessor;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/**
 * {@code --config FILE} of {@code init} and {@code join}: adds the file's options to the command line, unless that has them. The key
 * {@code server} is the argument of {@code join}, and {@code settings} holds values of {@code --set}.
 */
public final class OptionsFile implements IParameterPreprocessor {
    static final String OPTION = "--config";

    /** As {@code --set}, for the file's settings, so that messages can name the file. */
    static final String SETTING = "--set-from-config";

    @Override
    @SuppressWarnings("JdkObsolete") // picocli's interface has a Stack
    public boolean preprocess(Stack<String> arguments, CommandSpec command, ArgSpec unused, Map<String, Object> info) {
        List<String> given = List.copyOf(arguments.reversed());
        Optional<Path> file = file(given);
        if (file.isPresent()) {
            try {
                arguments.addAll(
                        arguments(TextFile.bytes(file.get()), command, given).reversed());
            } catch (IOException | IllegalArgumentException e) {
                throw new CommandRunner.FileMistake(command.commandLine(), file.get() + ": " + Failures.text(e), e);
            }
        }
        return false;
    }

    private static Optional<Path> file(List<String> given) {
        for (int i = 0; i < given.size(); i++) {
            if (given.get(i).startsWith(OPTION + '=')) {
                return Optional.of(Path.of(given.get(i).substring(OPTION.length() + 1)));
            }
            if (given.get(i).equals(OPTION) && i + 1 < given.size()) {
                return Optional.of(Path.of(given.get(i + 1)));
            }
        }
        return Optional.empty();
    }

    private static List<String> arguments(byte[] content, CommandSpec command, List<String> given) {
        JsonNode document = YamlDocuments.one(content);
        JsonNode asTyped = YamlDocuments.asTyped(content, _ -> {});
        try {
            return arguments(document, asTyped, command, given);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(Failures.text(e) + YamlDocuments.hint(content), e);
        }
    }

    /** @param asTyped gives the texts, because YAML reads 010 as 8, 1.10 as 1.1, and no as false */
    private static List<String> arguments(
            JsonNode document, JsonNode asTyped, CommandSpec command, List<String> given) {
        if (document.isMissingNode()) {
            throw new IllegalArgumentException("the file is empty");
        }
        if (!document.isObject()) {
            throw new IllegalArgumentException("must have the names of options as keys, such as node-name: k01");
        }
        List<String> arguments = new ArrayList<>();
        for (Map.Entry<String, JsonNode> entry : document.properties()) {
            String key = entry.getKey();
            OptionSpec option = command.findOption("--" + key);
            if (key.equals("server") && !command.positionalParameters().isEmpty()) {
                arguments.add(scalar(key, asTyped.path(key)));
            } else if (key.equals("settings")) {
                settings(entry.getValue()).forEach(setting -> arguments.add(SETTING + '=' + setting));
            } else if (option == null || option.longestName().equals(OPTION)) {
                throw new IllegalArgumentException(
                        key + " is no option of troupe " + command.name() + "; --help lists them");
            } else if (Stream.of(option.names()).noneMatch(name -> has(given, name))) {
                JsonNode value = option.type().isPrimitive() ? entry.getValue() : asTyped.path(key);
                arguments.addAll(option(key, value, option));
            }
        }
        return arguments;
    }

    private static boolean has(List<String> given, String option) {
        return given.stream().anyMatch(word -> word.equals(option) || word.startsWith(option + '='));
    }

    private static List<String> option(String key, JsonNode value, OptionSpec option) {
        if (option.type() == boolean.class) {
            if (!value.isBoolean()) {
                throw new IllegalArgumentException(key + " must be true or false");
            }
            return value.asBoolean() ? List.of("--" + key) : List.of();
        }
        if (value.isObject() && option.isMultiValue()) {
            throw new IllegalArgumentException(key + " must be a list, such as [" + option.paramLabel() + "]");
        }
        if (option.type() == int.class && !value.asText().matches("-?\\d+")) {
            throw new IllegalArgumentException(key + " must be a whole number");
        }
        String name = key.equals("set") ? SETTING : "--" + key;
        Stream<JsonNode> values = value.isArray() && option.isMultiValue() ? value.valueStream() : Stream.of(value);
        return values.map(each -> name + '=' + scalar(key, each)).toList();
    }

    private static String scalar(String key, JsonNode value) {
        if (value.isNull()) {
            throw new IllegalArgumentException(key + " has no value");
        }
        if (!value.isTextual() && !value.isIntegralNumber()) {
            throw new IllegalArgumentException(key + " must be one text or whole number");
        }
        return value.asText();
    }

    private static List<String> settings(JsonNode settings) {
        if (!settings.isObject()) {
            throw new IllegalArgumentException("settings must have names as keys, such as troupe.node.max-pods: 200");
        }
        return settings.propertyStream()
                .map(setting -> setting.getKey() + " = " + setting.getValue())
                .toList();
    }
}
