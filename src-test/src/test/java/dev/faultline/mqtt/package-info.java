/** Whole runs of MQTT. */
@NullMarked
package dev.faultline.mqtt;

import org.jspecify.annotations.NullMarked;
