package dev.faultline.protocols.link;

import dev.faultline.node.Context;
import dev.faultline.protocols.kit.DurableServer;
import java.util.List;

/**
 * Either end of a link. Its only durable state is its epoch, which it syncs before it takes part.
 */
abstract class LinkEndpoint extends DurableServer<LinkMessage, LinkEndpoint.Epoch> {
  static final int FIRST_EPOCH = 1;
  private static final int COMPACT_EVERY = 16;

  final LinkConfig config;
  final SlidingWindowRules rules;
  int epoch;
  boolean isStarted;

  record Epoch(int number) {}

  LinkEndpoint(Context<LinkMessage> context, LinkConfig config, SlidingWindowRules rules) {
    super(context, COMPACT_EVERY);
    this.config = config;
    this.rules = rules;
  }

  /** Runs once the new epoch is durable. */
  void started() {}

  @Override
  protected final void recovered() {
    log.commit(
        new Epoch(rules.nextEpoch(epoch)),
        () -> {
          isStarted = true;
          context.report(new LinkFact.EpochStarted(epoch));
          started();
        });
  }

  @Override
  protected final void apply(Epoch change) {
    epoch = change.number();
  }

  @Override
  protected final List<Epoch> snapshot() {
    return List.of(new Epoch(epoch));
  }
}
