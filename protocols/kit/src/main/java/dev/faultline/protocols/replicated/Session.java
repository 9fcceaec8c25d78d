package dev.faultline.protocols.replicated;

import dev.faultline.values.NodeId;
import org.apiguardian.api.API;

/**
 * One life of one client, or a part of it. Within a session, commands are numbered upwards, and
 * servers execute each number at most once (Ongaro's dissertation, section 6.3).
 *
 * <p>In the dissertation the log hands out the numbers of sessions, which allows to forget old
 * ones. Where all sessions are kept, a client draws its own, so that it can start with a command
 * rather than with a request for a session.
 *
 * @param client who to answer
 * @param life tells the lives of a client apart; of a session that the log opened, its place there
 */
@API(status = API.Status.STABLE)
public record Session(NodeId client, long life) {}
