package dev.faultline.values;

import org.apiguardian.api.API;

/**
 * An upper limit on a count, written as a number or {@code unlimited}.
 *
 * @param most the limit, at least 0
 */
@API(status = API.Status.STABLE)
public record Capacity(int most) {
  public static final Capacity ONE = new Capacity(1);
  public static final Capacity UNLIMITED = new Capacity(Integer.MAX_VALUE);

  public Capacity {
    Require.atLeast(0, "a limit", most);
  }

  public boolean isUnlimited() {
    return most == Integer.MAX_VALUE;
  }

  @Override
  public String toString() {
    return isUnlimited() ? "unlimited" : Integer.toString(most);
  }
}
