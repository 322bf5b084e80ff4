/**
 * One small application, a shop, in each framework that has a configuration: in old and new
 * versions, and as a web server, as a worker and in a Tomcat. {@code OptOutTrials} draws ways to
 * say no in it.
 */
package dev.usagetelemetry.it.shop;
