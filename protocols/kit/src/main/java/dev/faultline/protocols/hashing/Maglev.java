package dev.faultline.protocols.hashing;

import dev.faultline.values.Require;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/**
 * The lookup table of Maglev (NSDI 2016). Members take turns claiming the next free slot of their
 * own permutation until each has its share. Shares are exact to one slot, but a membership change
 * also moves a few keys between the remaining members.
 */
public final class Maglev implements Placement {
  public static final int USUAL_SIZE = 65_537;

  /** The maximum table size, as in Envoy. */
  private static final int MAX_SIZE = 5_000_011;

  private final char[] table;

  /** Chooses a member when the single owner of a slot is not eligible. */
  private final Placement fallback;

  private static final class Claimant {
    private final int index;
    private final int skip;
    private int slot;
    private long quota;

    Claimant(int index, Member member, int size, long quota) {
      this.index = index;
      this.slot = Math.floorMod(member.hash(0), size);
      this.skip = 1 + Math.floorMod(member.hash(1), size - 1);
      this.quota = quota;
    }

    void claim(char[] table, boolean[] taken) {
      while (taken[slot]) {
        slot += skip - table.length;
        slot += (slot >> 31) & table.length; // wraps around without a division or a branch
      }
      taken[slot] = true;
      table[slot] = (char) index;
      quota--;
    }
  }

  public Maglev(List<Member> members, int size) {
    Require.between("members", members.size(), 1, Member.MOST);
    requireSize("size", size);
    table = new char[size];
    fallback = new Rendezvous(members);
    boolean[] taken = new boolean[size];
    Deque<Claimant> turns = claimants(members, size);
    while (!turns.isEmpty()) {
      Claimant next = turns.removeFirst();
      if (next.quota > 0) {
        next.claim(table, taken);
        turns.addLast(next);
      }
    }
  }

  /** Requires a prime table size; otherwise a member's permutation might not visit every slot. */
  public static void requireSize(String what, int size) {
    Require.between(what, size, 2, MAX_SIZE);
    int prime = size;
    while (!isPrime(prime)) {
      prime++;
    }
    if (prime != size) {
      throw new IllegalArgumentException(
          what + ": expected a prime such as " + prime + ", got " + size);
    }
  }

  private static boolean isPrime(int number) {
    return IntStream.rangeClosed(2, (int) Math.sqrt(number))
        .noneMatch(divisor -> number % divisor == 0);
  }

  private static Deque<Claimant> claimants(List<Member> members, int size) {
    Deque<Claimant> claimants = new ArrayDeque<>();
    long total = Member.totalWeight(members);
    long rest = 0;
    for (Member member : members) {
      rest += (long) size * member.weight();
      claimants.add(new Claimant(claimants.size(), member, size, rest / total));
      rest %= total;
    }
    return claimants;
  }

  @Override
  public long tableBytes() {
    return (long) Character.BYTES * table.length;
  }

  @Override
  public int first(long key, IntPredicate eligible) {
    int owner = table[Math.floorMod(key, table.length)];
    return eligible.test(owner) ? owner : fallback.first(key, eligible);
  }
}
