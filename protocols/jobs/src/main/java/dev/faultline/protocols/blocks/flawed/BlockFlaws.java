package dev.faultline.protocols.blocks.flawed;

import dev.faultline.protocols.blocks.BlockStoreSafetyRules;
import dev.faultline.protocols.blocks.placement.PlacementPolicyKind;
import dev.faultline.protocols.kit.ProtocolSpec;
import dev.faultline.simulation.Flaw;

/** The injectable bugs of the protocol {@code block-store}. */
public final class BlockFlaws {
  private BlockFlaws() {}

  public static ProtocolSpec addTo(ProtocolSpec spec) {
    spec.flaw(
        new Flaw(
            "A16",
            "Copysets are configured but replicas are placed at random, so almost any simultaneous failure of enough nodes loses a block.",
            "Cidon and others, Copysets, USENIX ATC 2013"),
        () ->
            new BlockStoreSafetyRules() {
              @Override
              public PlacementPolicyKind placement(PlacementPolicyKind configured) {
                return configured == PlacementPolicyKind.COPYSETS
                    ? PlacementPolicyKind.RANDOM
                    : configured;
              }
            });
    spec.flaw(
        new Flaw(
            "J03",
            "A replica that missed an append is counted and served again, because nobody compares generation stamps.",
            "the failure that section 4.5 of The Google File System, SOSP 2003, prevents"),
        () ->
            new BlockStoreSafetyRules() {
              @Override
              public boolean isStale(long replicaStamp, long committedStamp) {
                return false;
              }
            });
    return spec;
  }
}
