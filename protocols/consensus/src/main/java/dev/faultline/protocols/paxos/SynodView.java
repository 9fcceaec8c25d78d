package dev.faultline.protocols.paxos;

/**
 * A server at one moment.
 *
 * @param life which life of a proposer this is; 0 on a server that is none
 * @param instances how many keys it has promised or accepted something for
 * @param attempts how many keys it is proposing a value for
 * @param decisions how many keys it has learned the value of
 * @param halted did its disk lose what it had promised to keep?
 */
public record SynodView(long life, long instances, int attempts, int decisions, boolean halted) {}
