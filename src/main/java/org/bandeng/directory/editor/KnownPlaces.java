package org.bandeng.directory.editor;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.bandeng.community.Grid;
import org.bandeng.community.Place;
import org.bandeng.community.PlaceDirectory;
import org.bandeng.spreadsheet.Numbering;
import org.jspecify.annotations.Nullable;

/**
 * The stored places and grids, and those of the files read so far. It finds them however they are spelt, and by former names.
 * Retired places are found too, so that no file adds them again.
 */
public final class KnownPlaces {

    private static final Pattern GRID_FILLER = Pattern.compile("[/第号]");
    private static final Pattern BUILDING_WORD = Pattern.compile("(?<=[0-9a-z])(?:#楼|号栋|[栋幢座#])");

    private final PlaceDirectory directory;
    private final Node root = new Node(null, Place.Kind.COMPOUND, "", false);
    private final Map<String, Node> byFullName = new HashMap<>();
    private final Set<String> gridNames = new HashSet<>();
    private final Map<String, Set<String>> gridsByKey = new HashMap<>();

    /** A place, or the root above all compounds. */
    public static final class Node {

        private final @Nullable Node parent;
        private final Place.Kind kind;
        private final String name;
        private final boolean retired;
        private final String keyInCompound;
        private final Map<String, Node> byFormerName = new HashMap<>();
        private final Map<String, Node> byName = new LinkedHashMap<>();
        private final Map<String, Node> byKey = new HashMap<>();

        /** Of a compound, all places in it, by their aliases and their names without the compound's. */
        private final Map<String, Node> inside = new HashMap<>();

        /** The stored places in it, by {@link Place.Kind#key} of their names, former names and aliases. */
        private final Map<String, Node> storedByKey = new HashMap<>();

        private @Nullable Place stored;
        private String buildingWord = "";
        private List<String> formerNames = List.of();

        private Node(@Nullable Node parent, Place.Kind kind, String name, boolean retired) {
            this.parent = parent;
            this.retired = retired;
            this.kind = kind;
            this.name = name;
            keyInCompound = parent == null || parent.parent == null ? "" : parent.keyInCompound + keyOf(kind, name);
        }

        public String name() {
            return name;
        }

        public boolean isRetired() {
            return retired;
        }

        /** Whether it or a place around it was renamed or merged. An older file may then have it under two names. */
        public boolean hasFormerNames() {
            return !formerNames.isEmpty() || (parent != null && parent.hasFormerNames());
        }

        /** Returns its keys in the compound, with all present and former names. */
        private List<String> allKeys() {
            if (parent == null || parent.parent == null) {
                return List.of("");
            }
            List<String> keys = new ArrayList<>();
            for (String outer : parent.allKeys()) {
                keys.add(outer + keyOf(kind, name));
                formerNames.forEach(former -> keys.add(outer + keyOf(kind, former)));
            }
            return List.copyOf(keys);
        }

        public String fullName() {
            return parent == null ? "" : parent.fullName() + name;
        }

        /** Returns the names from the compound down. */
        public List<String> path() {
            List<String> path = parent == null ? new ArrayList<>() : new ArrayList<>(parent.path());
            if (parent != null) {
                path.add(name);
            }
            return path;
        }

        public Node compound() {
            return parent == null || parent.parent == null ? this : parent.compound();
        }

        /** Returns what this compound calls its buildings, such as 栋; empty while it has no numbered one. */
        public String buildingWord() {
            return buildingWord;
        }

        public Optional<Node> child(String exactName) {
            return Optional.ofNullable(byName.getOrDefault(exactName, byFormerName.get(exactName)));
        }

        /** Finds a place directly in this one by any spelling. */
        public Optional<Node> child(Place.Kind kind, String written) {
            return Optional.ofNullable(byName.get(written))
                    .or(() -> Optional.ofNullable(byKey.get(kind + keyOf(kind, written))));
        }

        /** Finds a place in this compound, such as 3栋2单元 or 东大门. */
        public Optional<Node> find(String written) {
            return Optional.ofNullable(inside.get(areaKey(written)));
        }
    }

    public KnownPlaces(PlaceDirectory stored) {
        directory = stored;
        List<Place> places = new ArrayList<>(stored.places());
        places.addAll(stored.former().retired().values());
        List<Node> nodes = new ArrayList<>();
        for (Place place : places) {
            Node node = root;
            List<Place> around = stored.selfAndAncestors(place);
            for (int i = around.size() - 1; i >= 0; i--) {
                Place step = around.get(i);
                node = add(node, step.kind(), step.name(), stored.isRetired(step));
            }
            addAliases(node, place.aliases());
            node.formerNames = stored.formerNamesOf(place);
            node.stored = place;
            addStoredName(node, place.name());
            nodes.add(node);
        }
        for (Node node : nodes) {
            addFormerNames(node);
            node.formerNames.forEach(name -> addStoredName(node, name));
            Objects.requireNonNull(node.stored).aliases().forEach(alias -> addStoredName(node, alias));
        }
        stored.grids().forEach(grid -> addGrid(List.of(grid.fullName().split(Grid.SEPARATOR, -1))));
    }

    private static void addStoredName(Node node, String name) {
        Objects.requireNonNull(node.parent).storedByKey.putIfAbsent(node.kind + node.kind.key(name), node);
    }

    public PlaceDirectory directory() {
        return directory;
    }

    /** Finds a stored place. Unlike {@link Node#child}, it also takes a building's alias. */
    public Optional<Place> find(PlacePath path) {
        Optional<Node> found = Optional.of(root);
        for (int depth = 0; depth < path.names().size(); depth++) {
            Place.Kind kind = PlacePath.KINDS.get(depth);
            String name = path.names().get(depth);
            found = found.flatMap(parent -> Optional.ofNullable(parent.byName.get(name))
                    .filter(exact -> exact.kind == kind)
                    .or(() -> Optional.ofNullable(parent.storedByKey.get(kind + kind.key(name))))
                    .or(() -> parent.child(kind, name).filter(same -> same.kind == kind)));
        }
        return found.map(node -> node.stored);
    }

    public Node root() {
        return root;
    }

    public Collection<Node> compounds() {
        return root.byName.values();
    }

    public Optional<Node> compound(String written) {
        return root.child(Place.Kind.COMPOUND, written);
    }

    /** Finds a place such as 3栋 in each of the compounds that has one. */
    public static List<Node> findIn(Collection<Node> compounds, String written) {
        String key = areaKey(written);
        return compounds.stream()
                .flatMap(compound -> Stream.ofNullable(compound.inside.get(key)))
                .toList();
    }

    /** Whether a place or a grid has exactly this full name. */
    public boolean has(String fullName) {
        return byFullName.containsKey(fullName) || gridNames.contains(fullName);
    }

    /** Returns the place with exactly this full name. */
    public Optional<Node> place(String fullName) {
        return Optional.ofNullable(byFullName.get(fullName));
    }

    /** Returns the place with exactly this name, and adds it if there is none. */
    public Node add(Node parent, Place.Kind kind, String name) {
        Node node = add(parent, kind, name, parent.retired);
        addFormerNames(node);
        return node;
    }

    private Node add(Node parent, Place.Kind kind, String name, boolean retired) {
        return parent.byName.computeIfAbsent(name, key -> {
            Node node = new Node(parent, kind, name, retired);
            // A name wins over another place's alias, and a properly named building over one that is called 3.
            parent.byKey.merge(kind + keyOf(kind, name), node, (old, next) -> isBetter(next, old) ? next : old);
            node.compound().inside.merge(node.keyInCompound, node, (old, next) -> isBetter(next, old) ? next : old);
            byFullName.merge(node.fullName(), node, (old, next) -> next.retired ? old : next);
            if (kind == Place.Kind.BUILDING && parent.buildingWord.isEmpty()) {
                parent.buildingWord = Numbering.BUILDING.wordOf(name).orElse("");
            }
            return node;
        });
    }

    /** A former name never displaces a present one. */
    private static void addFormerNames(Node node) {
        Node parent = node.parent;
        if (parent == null || !node.hasFormerNames()) {
            return;
        }
        for (String name : node.formerNames) {
            parent.byFormerName.putIfAbsent(name, node);
            parent.byKey.putIfAbsent(node.kind + keyOf(node.kind, name), node);
        }
        node.allKeys().forEach(key -> node.compound().inside.putIfAbsent(key, node));
    }

    private static boolean isBetter(Node next, Node old) {
        if (next.retired && !old.retired) {
            return false;
        }
        return !keyOf(old.kind, old.name).equals(keyOf(next.kind, next.name)) || old.name.matches("[0-9]+#?");
    }

    public void addAliases(Node node, List<String> aliases) {
        for (String alias : aliases) {
            if (node.parent == root) {
                root.byKey.putIfAbsent(Place.Kind.COMPOUND + keyOf(Place.Kind.COMPOUND, alias), node);
            } else {
                node.compound().inside.putIfAbsent(areaKey(alias), node);
            }
        }
    }

    /** Adds a grid and those around it. */
    public void addGrid(List<String> names) {
        for (int end = 1; end <= names.size(); end++) {
            String fullName = String.join(Grid.SEPARATOR, names.subList(0, end));
            for (int start = gridNames.add(fullName) ? 0 : end; start < end; start++) {
                gridsByKey
                        .computeIfAbsent(gridKey(String.join("", names.subList(start, end))), key -> new TreeSet<>())
                        .add(fullName);
            }
        }
    }

    /** Returns the full names of the grids that a text can mean. It may leave out the larger ones: 第1网格. */
    public List<String> grids(String written) {
        return gridNames.contains(written)
                ? List.of(written)
                : List.copyOf(gridsByKey.getOrDefault(gridKey(written), Set.of()));
    }

    private static String gridKey(String written) {
        return GRID_FILLER.matcher(Numbering.normalize(written)).replaceAll("");
    }

    private static String keyOf(Place.Kind kind, String name) {
        return switch (kind) {
            case COMPOUND, UNIT -> kind.key(name);
            case BUILDING -> areaKey(Numbering.BUILDING.spell(name));
            case SPOT -> areaKey(name);
        };
    }

    private static String areaKey(String written) {
        return BUILDING_WORD.matcher(Numbering.normalize(written)).replaceAll("号楼");
    }
}
