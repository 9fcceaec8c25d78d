/**
 * Decodes PostgreSQL, Redis and HTTP/1 from the TCP segments of programs, for traces and reports.
 *
 * <p>A {@code Connection} recognizes the protocol by the client's first bytes, on any port. Its
 * {@code Conversation} parses both streams as they are sent, and writes requests and answers to a
 * {@code Transcript}, which yields the text of each segment. From the first byte that a
 * conversation cannot parse, the segments stay undecoded. Bytes are strings with one character for
 * each, as in the segments.
 */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.family.programs.traffic;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
