package org.bandeng.dialog;

/** The category of repairs inside a resident's own flat. Each concerns one household, however alike its neighbours' words are. */
public final class HomeRepair {

    public static final String CATEGORY = "home-repair";

    private HomeRepair() {}

    public static boolean is(String category) {
        return category.equals(CATEGORY);
    }
}
