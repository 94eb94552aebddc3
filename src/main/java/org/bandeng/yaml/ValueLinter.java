package org.bandeng.yaml;

import java.io.StringReader;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import org.yaml.snakeyaml.DumperOptions.FlowStyle;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.error.Mark;
import org.yaml.snakeyaml.error.YAMLException;
import org.yaml.snakeyaml.nodes.MappingNode;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.ScalarNode;
import org.yaml.snakeyaml.nodes.SequenceNode;

/** Finds unquoted values that YAML cuts short or fails to split. A value in quotation marks is meant as it stands. */
final class ValueLinter {

    private static final String ONE_WORD =
            "\"%s\" counts as one word; write a list as [a, b] with English commas and brackets";
    private static final String ONE_ENTRY = "\"%s\" counts as one word; separate the words of this list with \"/\"";

    /** These keys list words or names, and so do all keys under the tables. */
    private static final Set<String> LISTS =
            Set.of("start", "about", "words", "spreads", "subjects", "places", "one of");

    private static final Set<String> TABLES = Set.of("trades", "parties");
    private static final Pattern JOINED_WORDS = Pattern.compile("^[【［]|[，、；,]");
    private static final Pattern JOINED_ENTRIES = Pattern.compile("[^/][，、；／][^/]");

    /** A comma within a sentence is meant, and a full stop shows that it is one. */
    private static final Pattern JOINED_ITEMS = Pattern.compile("[。？！][，、]|[，、；][^。？！?!.…]*+$");

    /** Keys, conditions and a name of two characters do not break off, and neither does a finished sentence. */
    private static final Pattern UNFINISHED = Pattern.compile("(?s)(?=[A-Z]|.*\\p{IsHan}).{3,}(?<![。？！?!.\"])");

    /** The sign itself is meant: the key of a door phone, or a number. */
    private static final Pattern MEANT_HASH = Pattern.compile("\\h+#(?:\\h?[键号]|[0-9])");

    private final String name;
    private final List<String> lines;
    private final List<Problem> found = new ArrayList<>();
    private final Set<Node> visited = new HashSet<>();

    private ValueLinter(String name, String text) {
        this.name = name;
        // The parser counts these line breaks, and no byte order mark.
        this.lines = List.of(text.replaceFirst("^\\x{FEFF}", "").split("\r\n|[\n\r\\x{0085}\\x{2028}\\x{2029}]", -1));
    }

    /** Returns nothing for a text that is no YAML, because {@link YamlFile} reports that as a mistake. */
    static List<Problem> warnings(String name, String text) {
        Node root;
        try {
            root = new Yaml().compose(new StringReader(text));
        } catch (YAMLException unreadable) {
            return List.of();
        }
        ValueLinter linter = new ValueLinter(name, text);
        if (root != null) {
            linter.visit(root, "", false, false);
        }
        return linter.found;
    }

    private void visit(Node node, String key, boolean words, boolean inBrackets) {
        // An alias repeats a node, which may even contain itself.
        if (!visited.add(node)) {
            return;
        }
        if (node instanceof ScalarNode value && value.isPlain()) {
            checkEnd(value, key);
            checkSeparators(value, key, words, inBrackets);
        } else if (node instanceof SequenceNode list) {
            list.getValue().forEach(item -> visit(item, key, words, list.getFlowStyle() == FlowStyle.FLOW));
        } else if (node instanceof MappingNode map) {
            map.getValue().forEach(entry -> {
                String inner = entry.getKeyNode() instanceof ScalarNode scalar ? scalar.getValue() : "";
                visit(entry.getValueNode(), inner, LISTS.contains(inner) || TABLES.contains(key), false);
            });
        }
    }

    /** Two blanks before the sign mark a comment that is meant. */
    private void checkEnd(ScalarNode value, String key) {
        Mark end = value.getEndMark();
        String line = end.getLine() < lines.size() ? lines.get(end.getLine()) : "";
        if (end.getColumn() >= line.codePointCount(0, line.length())) {
            return;
        }
        String rest = line.substring(line.offsetByCodePoints(0, end.getColumn()));
        if (MEANT_HASH.matcher(rest).lookingAt()
                || (rest.matches(" #\\S.*") && (key.equals("say") || key.equals("text")))
                || (rest.startsWith(" #")
                        && UNFINISHED.matcher(value.getValue()).matches())) {
            found.add(new Problem(
                    name,
                    end.getLine() + 1,
                    end.getColumn() + 1 + rest.indexOf('#'),
                    "residents would not see what follows \"#\" after \"%s\"; put the text in plain quotation marks"
                            .formatted(value.getValue())));
        }
    }

    private void checkSeparators(ScalarNode value, String key, boolean words, boolean inBrackets) {
        boolean entries = key.endsWith("-words");
        Pattern joined = entries ? JOINED_ENTRIES : words ? JOINED_WORDS : JOINED_ITEMS;
        if ((entries || words || inBrackets) && joined.matcher(value.getValue()).find()) {
            Mark start = value.getStartMark();
            found.add(new Problem(
                    name,
                    start.getLine() + 1,
                    start.getColumn() + 1,
                    (entries ? ONE_ENTRY : ONE_WORD).formatted(value.getValue())));
        }
    }
}
