package dev.faultline.scenario.file;

import dev.faultline.fault.CallTrigger;
import dev.faultline.fault.EventTrigger;
import dev.faultline.fault.FactTrigger;
import dev.faultline.fault.FaultRule.DiskReached;
import dev.faultline.fault.FaultRule.EventOccurred;
import dev.faultline.fault.FaultRule.Trigger;
import dev.faultline.fault.MessageTrigger;
import dev.faultline.fault.MessageTrigger.Point;
import dev.faultline.fault.StartCondition;
import dev.faultline.fault.StartCondition.DiskPoint;
import dev.faultline.trace.CallSite;
import dev.faultline.trace.CallSite.Call;
import dev.faultline.values.About;
import dev.faultline.values.DurationRange;
import dev.faultline.values.NodeId;
import dev.faultline.values.Share;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** The YAML keys of fault triggers, under {@code on} and {@code each}. */
final class TriggerKeys {
  private static final String CALL = "What a thread of a program is doing.";
  private static final String WHEN = "Whether the fault precedes or follows the call.";
  private static final String STACK =
      "Frames that the thread's stack must have, innermost first, such as Store.flush:88.";

  private TriggerKeys() {}

  /** A trigger that fires once, when a fact is reported. */
  record OnFact(
      @About("The name of the fact, such as BecameLeader.") String fact,
      @About("Matches only facts that this server or client reports.") Optional<NodeId> node,
      @About("The occurrence that triggers the fault, counted from 1.") int nth,
      @About("The delay between the fact and the fault.") Duration after) {
    static OnFact of(StartCondition.OnEvent anchor) {
      return new OnFact(anchor.event().name(), anchor.node(), anchor.nth(), anchor.offset());
    }

    StartCondition.OnEvent anchor() {
      return new StartCondition.OnEvent(new FactTrigger(fact), node, nth, after);
    }
  }

  /** A trigger that fires once, when a message is sent or received. */
  record OnMessage(
      @About("The message type, such as AppendEntries.") String message,
      @About("Whether its sender or its receiver triggers the fault.") Point when,
      @About("Matches only messages that this server or client sends or receives.")
          Optional<NodeId> node,
      @About("The occurrence that triggers the fault, counted from 1.") int nth,
      @About("The delay between the message and the fault.") Duration after) {
    static OnMessage of(StartCondition.OnEvent anchor) {
      MessageTrigger trigger = (MessageTrigger) anchor.event();
      return new OnMessage(
          trigger.message(), trigger.point(), anchor.node(), anchor.nth(), anchor.offset());
    }

    StartCondition.OnEvent anchor() {
      return new StartCondition.OnEvent(new MessageTrigger(message, when), node, nth, after);
    }
  }

  /** A trigger that fires once, before or after a disk sync. */
  record OnDisk(
      @About(
              "The trigger point: before a sync completes, or after it completes but before the server is notified.")
          DiskPoint disk,
      @About("Matches only syncs on this server or client.") Optional<NodeId> node,
      @About("The occurrence that triggers the fault, counted from 1.") int nth) {
    static OnDisk of(StartCondition.OnDisk anchor) {
      return new OnDisk(anchor.point(), anchor.node(), anchor.nth());
    }

    StartCondition.OnDisk anchor() {
      return new StartCondition.OnDisk(disk, node, nth);
    }
  }

  /** A trigger that fires once, when a thread of a program reaches a call site. */
  record OnCall(
      @About(CALL) Call call,
      @About(WHEN) CallSite.Point when,
      @About(STACK) List<String> stack,
      @About("Matches only calls on this server.") Optional<NodeId> node,
      @About("The time before which calls do not count.") Duration from,
      @About("The occurrence that triggers the fault, counted from 1.") int nth,
      @About("How long the process is halted before the fault.") Duration after) {

    static OnCall of(StartCondition.OnEvent anchor) {
      CallTrigger trigger = CallTrigger.of(anchor).orElseThrow();
      CallSite site = trigger.site();
      return new OnCall(
          site.call(),
          site.when(),
          site.stack(),
          anchor.node(),
          trigger.from(),
          anchor.nth(),
          anchor.offset());
    }

    StartCondition.OnEvent anchor() {
      EventTrigger trigger = new CallTrigger(new CallSite(call, when, stack), from);
      return new StartCondition.OnEvent(trigger, node, nth, after);
    }
  }

  /** A trigger that fires each time a thread of a program reaches a call site. */
  record EachCall(
      @About(CALL) Call call,
      @About(WHEN) CallSite.Point when,
      @About(STACK) List<String> stack,
      @About("Matches only calls on this server.") Optional<NodeId> node,
      @About("The probability that each occurrence triggers the fault.") Share chance,
      @About("How long the process is halted before the fault; a range is sampled each time.")
          DurationRange after) {

    static EachCall of(EventOccurred reported, Share chance) {
      CallSite site = CallTrigger.of(reported).orElseThrow().site();
      return new EachCall(
          site.call(), site.when(), site.stack(), reported.node(), chance, reported.after());
    }

    RecurringTrigger recurringTrigger() {
      EventTrigger trigger = new CallTrigger(new CallSite(call, when, stack), Duration.ZERO);
      return new RecurringTrigger(new EventOccurred(trigger, node, after), chance);
    }
  }

  /** A trigger that fires each time a fact is reported. */
  record EachFact(
      @About("The name of the fact, such as BecameLeader.") String fact,
      @About("Matches only facts that this server or client reports.") Optional<NodeId> node,
      @About("The probability that each occurrence triggers the fault.") Share chance,
      @About("The delay between the fact and the fault; a range is sampled each time.")
          DurationRange after) {
    static EachFact of(EventOccurred trigger, Share chance) {
      return new EachFact(trigger.event().name(), trigger.node(), chance, trigger.after());
    }

    RecurringTrigger recurringTrigger() {
      return new RecurringTrigger(new EventOccurred(new FactTrigger(fact), node, after), chance);
    }
  }

  /** A trigger that fires each time a message is sent or received. */
  record EachMessage(
      @About("The message type, such as AppendEntries.") String message,
      @About("Whether its sender or its receiver triggers the fault.") Point when,
      @About("Matches only messages that this server or client sends or receives.")
          Optional<NodeId> node,
      @About("The probability that each occurrence triggers the fault.") Share chance,
      @About("The delay between the message and the fault; a range is sampled each time.")
          DurationRange after) {
    static EachMessage of(EventOccurred reported, Share chance) {
      MessageTrigger trigger = (MessageTrigger) reported.event();
      return new EachMessage(
          trigger.message(), trigger.point(), reported.node(), chance, reported.after());
    }

    RecurringTrigger recurringTrigger() {
      EventTrigger trigger = new MessageTrigger(message, when);
      return new RecurringTrigger(new EventOccurred(trigger, node, after), chance);
    }
  }

  /** A trigger that fires before or after each disk sync. */
  record EachDisk(
      @About(
              "The trigger point: before a sync completes, or after it completes but before the server is notified.")
          DiskPoint disk,
      @About("Matches only syncs on this server or client.") Optional<NodeId> node,
      @About("The probability that each occurrence triggers the fault.") Share chance) {
    static EachDisk of(DiskReached trigger, Share chance) {
      return new EachDisk(trigger.point(), trigger.node(), chance);
    }

    RecurringTrigger recurringTrigger() {
      return new RecurringTrigger(new DiskReached(disk, node), chance);
    }
  }

  /** A recurring trigger, and the probability that it injects the fault. */
  record RecurringTrigger(Trigger trigger, Share chance) {}
}
