package demo

import kotlin.time.Duration
import kotlin.time.Duration.Companion.seconds

private val grace = 5.seconds

class Times(val timeout: Duration, private val linger: Duration, private val bytes: Long) {
    private val pause = linger * 2
    val millis = timeout.inWholeMilliseconds
}
