package dev.faultline.protocols.replicated;

import dev.faultline.values.NodeId;
import org.apiguardian.api.API;

/**
 * A client session, which lasts for at most one incarnation of the client. Its commands have
 * increasing numbers, and servers execute each at most once (Ongaro's dissertation, section 6.3).
 *
 * <p>In the dissertation the log assigns session ids, which allows old sessions to expire. If
 * sessions never expire, a client draws its own id and saves the registration.
 *
 * @param client the node that receives the replies
 * @param life the session id: a random number, or the log index of the registration
 */
@API(status = API.Status.STABLE)
public record Session(NodeId client, long life) {}
