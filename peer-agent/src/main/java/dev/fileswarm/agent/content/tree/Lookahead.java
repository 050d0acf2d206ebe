package dev.fileswarm.agent.content.tree;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Iterator;
import java.util.NoSuchElementException;
import org.jspecify.annotations.Nullable;

/** An iterator over values that are read from disk one at a time. Read errors become {@link UncheckedIOException}. */
abstract class Lookahead<T> implements Iterator<T> {
    private @Nullable T next;

    /** Returns the next value, or null from the last one on. */
    abstract @Nullable T read() throws IOException;

    @Override
    public final boolean hasNext() {
        return peek() != null;
    }

    @Override
    public final T next() {
        T value = peek();
        if (value == null) throw new NoSuchElementException();
        next = null;
        return value;
    }

    private @Nullable T peek() {
        try {
            if (next == null) next = read();
            return next;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
