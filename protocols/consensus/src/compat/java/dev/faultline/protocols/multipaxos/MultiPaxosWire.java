package dev.faultline.protocols.multipaxos;

/**
 * @deprecated Use {@link MultiPaxosClientCodec}.
 */
@Deprecated
public final class MultiPaxosWire extends MultiPaxosClientCodec {
  public MultiPaxosWire(MultiPaxosConfig config) {
    super(config);
  }
}
