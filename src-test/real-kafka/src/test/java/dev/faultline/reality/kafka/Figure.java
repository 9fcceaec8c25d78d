package dev.faultline.reality.kafka;

/** What a trial measures. Each story yields some of these. */
enum Figure {
  LOST("acknowledged records lost"),
  DUPLICATES("duplicates in the log"),
  FAILED("sends that failed"),
  ACK_GAP("longest gap between acknowledgements, s"),
  SHORT_ACK_GAP("longest gap if below 0.5 s, s"),
  LONG_ACK_GAP("longest gap otherwise, s"),
  LONG_ACK_GAP_SHARE("share of trials with a long gap"),
  MEAN_ACK_GAP("mean of the longest gap, s"),
  ACKS_WHILE_DOWN("records acknowledged with two brokers down"),
  FIRST_REFUSAL("time to the first NOT_ENOUGH_REPLICAS, s"),
  SKIPPED("records never processed"),
  IDLE("pause of the killed consumer's partition, s"),
  SURVIVOR_IDLE("pause of the other partition, s"),
  REPROCESSED("records processed twice, s");

  final String title;

  Figure(String title) {
    this.title = title;
  }

  /** Whether the trials are summarized by their mean instead of their median. */
  boolean isMean() {
    return this == LONG_ACK_GAP_SHARE || this == MEAN_ACK_GAP;
  }
}
