package dev.faultline.protocols.raft;

/**
 * @deprecated Use {@link RaftClientCodec}.
 */
@Deprecated
public final class RaftWire extends RaftClientCodec {
  public RaftWire(RaftConfig config) {
    super(config);
  }
}
