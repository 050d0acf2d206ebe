package dev.fileswarm.agent.tracker.http;

import java.util.ArrayList;
import java.util.List;

/**
 * A bounded part of a list.
 *
 * @param next the cursor for what follows; null at the end
 */
public record Page<T>(List<T> items, String next) {
    public static final int MAX_LIMIT = 1_000;

    public Page {
        items = items == null ? List.of() : List.copyOf(items);
    }

    /** Asks for the page that begins after a cursor; null for the first. */
    public interface Call<T> {
        Page<T> after(String cursor) throws TrackerException;
    }

    /** A whole list. */
    public static <T> List<T> all(Call<T> call) throws TrackerException {
        return first(Integer.MAX_VALUE, call);
    }

    /** The first entries of a list, at most {@code limit}. */
    public static <T> List<T> atMost(int limit, Call<T> call) throws TrackerException {
        return first(limit, call).stream().limit(limit).toList();
    }

    /** A list up to the page with which there are so many entries. */
    public static <T> List<T> first(int enough, Call<T> call) throws TrackerException {
        List<T> all = new ArrayList<>();
        String cursor = null;
        do {
            Page<T> page = call.after(cursor);
            all.addAll(page.items());
            cursor = page.next();
        } while (cursor != null && all.size() < enough);
        return all;
    }
}
