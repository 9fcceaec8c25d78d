package dev.faultline.protocols.leaderless.invariants;

import dev.faultline.check.Invariant;
import dev.faultline.check.PropertyStatus;
import dev.faultline.check.Sighting;
import dev.faultline.check.ViolationMessage;
import dev.faultline.protocols.durable.SyncBeforeAckInvariant;
import dev.faultline.protocols.kit.CheckedProperty;
import dev.faultline.protocols.kit.PropertyChecker;
import dev.faultline.protocols.leaderless.AuditFact;
import dev.faultline.protocols.leaderless.QuorumFact;
import dev.faultline.protocols.leaderless.QuorumMessage.ChunkAck;
import dev.faultline.protocols.leaderless.QuorumMessage.ReadRepairAck;
import dev.faultline.protocols.leaderless.QuorumMessage.WriteAck;
import dev.faultline.protocols.leaderless.config.QuorumConfig;
import dev.faultline.trace.Crashed;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The invariants of one run, which share an {@link QuorumInvariantChecker}. An anomaly is a
 * violation if it has no excuse, or if the scenario requires its absence.
 */
public final class QuorumInvariants extends PropertyChecker implements ViolationSink {
  private final Map<QuorumSafetyProperty, Promise> promises =
      new EnumMap<>(QuorumSafetyProperty.class);
  private final QuorumInvariantChecker auditor;

  private QuorumInvariants(QuorumConfig config) {
    super(List.of(QuorumFact.class, AuditFact.class, Crashed.class));
    for (QuorumSafetyProperty property : QuorumSafetyProperty.values()) {
      promises.put(property, new Promise(property, property.isRequiredBy(config)));
    }
    auditor = new QuorumInvariantChecker(config, this);
  }

  public static List<Invariant> of(QuorumConfig config) {
    List<Invariant> all = new ArrayList<>(new QuorumInvariants(config).invariants());
    if (config.server().syncsBeforeAck()) {
      all.add(
          new SyncBeforeAckInvariant(
              "quorum-store", List.of(WriteAck.class, ReadRepairAck.class, ChunkAck.class)));
    }
    return all;
  }

  @Override
  protected void check(Fact fact, NodeId node) {
    auditor.on(sighting());
  }

  @Override
  protected boolean isQuiescent() {
    return auditor.isQuiescent();
  }

  @Override
  protected void checkAtRest() {
    auditor.finish();
  }

  @Override
  public void tested(QuorumSafetyProperty property, boolean promised) {
    Promise promise = Objects.requireNonNull(promises.get(property));
    if (promised || promise.required) {
      promise.checked.evaluated();
    } else {
      promise.skipped = true;
    }
  }

  @Override
  public void found(
      QuorumSafetyProperty property,
      Excuse excuse,
      @Nullable Sighting earlier,
      ViolationMessage message) {
    Promise promise = Objects.requireNonNull(promises.get(property));
    if (excuse == Excuse.NONE || promise.required) {
      promise.checked.violated(
          earlier,
          excuse == Excuse.NONE || excuse == Excuse.NOT_PROMISED
              ? message
              : message.withSuffix(": " + excuse.words));
    } else if (excuse != Excuse.NOT_PROMISED || promise.excuse == Excuse.NONE) {
      promise.excuse = excuse;
    }
  }

  /** A property, and how far the settings promised it in this run. */
  private final class Promise {
    private final CheckedProperty checked;
    private final boolean required;

    /** Whether a case was not tested because the settings do not promise it. */
    private boolean skipped;

    private Excuse excuse = Excuse.NONE;

    Promise(QuorumSafetyProperty property, boolean required) {
      this.required = required;
      this.checked =
          property(property.checkName(), property.reason)
              .claims((fact, node) -> KeyFactSummarizer.of(fact))
              .status(() -> status(property));
      if (property.kind == QuorumSafetyProperty.Kind.CAUSE) {
        checked.rootCause();
      } else if (property.kind == QuorumSafetyProperty.Kind.AT_REST) {
        checked.checkedAtRest();
      }
      if (required) {
        checked.required();
      } else if (property != QuorumSafetyProperty.CONSISTENCY_LEVEL_MET) {
        checked.mayBeIdle(); // The settings may promise it for no request of the run.
      }
    }

    private Optional<PropertyStatus> status(QuorumSafetyProperty property) {
      boolean neverPromised = skipped && checked.evaluations() == 0;
      if (!neverPromised && excuse == Excuse.NONE) {
        return Optional.empty();
      }
      String reason =
          neverPromised
              ? "the settings do not guarantee this property"
              : "the property did not hold, which is allowed because " + excuse.words;
      return Optional.of(
          PropertyStatus.notEnforced(
              reason + "; to demand it, set system.config.require: [" + property.key() + "]",
              excuse.words));
    }
  }
}
