package dev.faultline.protocols.generals;

/** The value that the generals agree on. */
public enum AttackOrRetreat {
  ATTACK,
  RETREAT;

  public AttackOrRetreat opposite() {
    return this == ATTACK ? RETREAT : ATTACK;
  }

  @Override
  public String toString() {
    return this == ATTACK ? "attack" : "retreat";
  }
}
