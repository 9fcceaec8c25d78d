package dev.faultline.consistency;

import dev.faultline.check.InvalidHistoryException;
import dev.faultline.history.Operation;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Reduces an operation to the accesses that concern other operations: of each register, the first
 * read and the last write. An element that is added to a set several times becomes a register of
 * its own, so that every remaining element identifies its addition.
 */
final class ExternalReadsAndWrites {
  private final UntypedModelAdapter specification;
  private final Map<Object, Set<Object>> repeatedElements = new HashMap<>();

  /** The key of the register that tells whether a set has an element. */
  private record Membership(Object set, Object element) {
    @Override
    public String toString() {
      return "element " + element + " of " + set;
    }
  }

  ExternalReadsAndWrites(UntypedModelAdapter specification, List<HistoryEvent> events) {
    this.specification = specification;
    Set<Access> added = new HashSet<>();
    for (HistoryEvent event : events) {
      for (Access access : specification.accesses(event.operation())) {
        if (access instanceof Access.Add add && !isInitial(add) && !added.add(add)) {
          repeatedElements
              .computeIfAbsent(add.key(), key -> new LinkedHashSet<>())
              .add(add.element());
        }
      }
    }
  }

  @Nullable Object initialValue(Object key) {
    return key instanceof Membership ? null : specification.initialValue(key);
  }

  List<Access> of(Operation operation) {
    List<Access> external = new ArrayList<>(2);
    for (Access access : specification.accesses(operation)) {
      switch (access) {
        case Access.Add add -> addElement(add, external);
        case Access.ReadSet read -> readSet(read, external);
        case Access.Increment increment -> external.add(increment);
        case Access.ReadCounter read -> external.add(read);
        default -> accessRegister(operation, access, external);
      }
    }
    return external;
  }

  private void addElement(Access.Add add, List<Access> external) {
    if (repeatedElements.getOrDefault(add.key(), Set.of()).contains(add.element())) {
      external.add(new Access.Write(new Membership(add.key(), add.element()), true));
    } else if (!isInitial(add)) {
      external.add(add);
    }
  }

  private boolean isInitial(Access.Add add) {
    return initialValue(add.key()) instanceof Collection<?> initial
        && initial.contains(add.element());
  }

  private void readSet(Access.ReadSet read, List<Access> external) {
    Set<Object> repeated = repeatedElements.get(read.key());
    if (repeated == null) {
      external.add(read);
      return;
    }
    Set<Object> absent = new HashSet<>(repeated);
    List<Object> others = new ArrayList<>(read.elements());
    others.removeIf(absent::remove);
    external.add(new Access.ReadSet(read.key(), others));
    for (Object element : repeated) {
      external.add(
          new Access.Read(
              new Membership(read.key(), element), absent.contains(element) ? null : true));
    }
  }

  private static void accessRegister(Operation operation, Access access, List<Access> external) {
    Access previous = lastOfKey(external, access.key());
    if (previous instanceof Access.Append
        || (previous instanceof Access.Write && access instanceof Access.Append)) {
      throw new InvalidHistoryException(
          operation, "expected an append to be the only write and the last access of its key");
    }
    if (previous instanceof Access.Write && access instanceof Access.Write) {
      external.remove(previous);
    }
    Access expected =
        previous instanceof Access.Write write
            ? new Access.Read(write.key(), write.value())
            : previous;
    if (!(access instanceof Access.Read && expected instanceof Access.Read)) {
      external.add(access);
    } else if (!access.equals(expected)) {
      // It contradicts its own operation, so no other operation's write may explain it.
      external.addFirst(new Access.Read(access.key(), new Object()));
    }
  }

  private static @Nullable Access lastOfKey(List<Access> accesses, Object key) {
    for (Access access : accesses.reversed()) {
      if (access.key().equals(key)) {
        return access;
      }
    }
    return null;
  }
}
