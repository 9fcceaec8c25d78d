package dev.faultline.protocols.paxos;

/**
 * The observable state of a Paxos server.
 *
 * @param life the proposer's incarnation; 0 if the server has never been a proposer
 * @param instances how many keys it has promised or accepted something for
 * @param attempts how many keys it is proposing a value for
 * @param decisions how many keys it has learned the value of
 * @param halted whether it has halted because its disk lost synced data
 */
public record SynodView(long life, long instances, int attempts, int decisions, boolean halted) {}
