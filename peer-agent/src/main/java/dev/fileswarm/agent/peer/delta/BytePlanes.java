package dev.fileswarm.agent.peer.delta;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;

/**
 * Sorts bytes by their position in a 32-bit word. The exponents of numbers of one, two or four bytes then lie together, apart
 * from their noisy low bits. Bytes after the last whole word stay where they are.
 */
final class BytePlanes {
    static final int COUNT = 4;

    private static final VarHandle LONGS = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);

    private static final VarHandle INTS = MethodHandles.byteArrayViewVarHandle(int[].class, ByteOrder.LITTLE_ENDIAN);

    private BytePlanes() {}

    static byte[] split(byte[] words) {
        byte[] planes = words.clone();
        int count = words.length / COUNT;
        for (int word = 0; word < count; word++) {
            int value = (int) INTS.get(words, COUNT * word);
            planes[word] = (byte) value;
            planes[count + word] = (byte) (value >> 8);
            planes[2 * count + word] = (byte) (value >> 16);
            planes[3 * count + word] = (byte) (value >> 24);
        }
        return planes;
    }

    static byte[] join(byte[] planes) {
        byte[] words = planes.clone();
        int count = planes.length / COUNT;
        for (int word = 0; word < count; word++) {
            int low = (planes[word] & 0xFF) | (planes[count + word] & 0xFF) << 8;
            int high = (planes[2 * count + word] & 0xFF) | planes[3 * count + word] << 8;
            INTS.set(words, COUNT * word, low | high << 16);
        }
        return words;
    }

    static void xor(byte[] source, int sourceOffset, byte[] target, int targetOffset, int length) {
        int at = 0;
        for (; at <= length - Long.BYTES; at += Long.BYTES) {
            long word = (long) LONGS.get(source, sourceOffset + at) ^ (long) LONGS.get(target, targetOffset + at);
            LONGS.set(target, targetOffset + at, word);
        }
        for (; at < length; at++) target[targetOffset + at] ^= source[sourceOffset + at];
    }
}
