package dev.faultline.scenario.fault;

/**
 * @deprecated Use {@link FaultCodecs}.
 */
@Deprecated
record FaultForms(FaultCodecs codecs) {}
