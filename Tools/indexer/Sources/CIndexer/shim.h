#include <curl/curl.h>
#include <libpq-fe.h>

typedef struct {
    CURLcode code;
    long status;
    curl_off_t retryAfterSeconds;
} HTTPResult;

// In C because Swift cannot call libcurl's variadic functions.
static inline HTTPResult http_get(
    CURL *handle, const char *url, void *context, curl_write_callback receive) {
    curl_easy_setopt(handle, CURLOPT_URL, url);
    curl_easy_setopt(handle, CURLOPT_USERAGENT, "althing-indexer");
    curl_easy_setopt(handle, CURLOPT_WRITEFUNCTION, receive);
    curl_easy_setopt(handle, CURLOPT_WRITEDATA, context);
    curl_easy_setopt(handle, CURLOPT_CONNECTTIMEOUT, 10L);
    curl_easy_setopt(handle, CURLOPT_LOW_SPEED_LIMIT, 100L);
    curl_easy_setopt(handle, CURLOPT_LOW_SPEED_TIME, 30L);
    HTTPResult result = {curl_easy_perform(handle), 0, 0};
    curl_easy_getinfo(handle, CURLINFO_RESPONSE_CODE, &result.status);
    curl_easy_getinfo(handle, CURLINFO_RETRY_AFTER, &result.retryAfterSeconds);
    return result;
}
