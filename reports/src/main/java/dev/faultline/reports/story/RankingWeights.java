package dev.faultline.reports.story;

/**
 * The weights with which the events of a {@link CausalSlice} are ranked. They are empirical: only
 * their ratios to each other and to {@link #MIN_SCORE} matter.
 */
final class RankingWeights {
  /** An event that scores less is left out even if there is room. */
  static final double MIN_SCORE = 1.6;

  /** High enough that the direct cause of a decision, at half of it, is selected too. */
  static final double DECIDING = 5;

  /** A late message, a restart or a falling counter stays above the minimum after one penalty. */
  static final double ANOMALY = 3;

  /** Handling one of the violation's values selects an event unless it has a penalty. */
  static final double TRACKED_VALUE = 2;

  /** Setting the state on which a node then decides selects an event unless it has a penalty. */
  static final double DECISION_INPUT = 2;

  /** Below the minimum, since every run has rare events; several kinds of rarity add up. */
  static final double UNUSUAL = 1.25;

  /** A hint that mainly orders events which score for other reasons. */
  static final double RELATED = 0.75;

  /** The factor from an event's score to its cause's, and from one repetition to the next. */
  static final double DECAY = 0.5;

  /** The factor for each sign that an event is irrelevant; two outweigh an {@link #ANOMALY}. */
  static final double PENALTY = 0.6;

  /** The factor for each selected event with the same behaviour, which keeps a slice diverse. */
  static final double SIMILAR = 0.75;

  private RankingWeights() {}
}
