package dev.faultline.trace;

/**
 * What traces and reports get in place of a segment whose protocol is known. {@link #describe} is a
 * short label such as {@code "UPDATE orders"}, and {@code toString} the whole text. Both are free
 * of the secrets that {@link #payload} may still hold.
 */
public interface DecodedSegment extends ByteStreamSegment {}
