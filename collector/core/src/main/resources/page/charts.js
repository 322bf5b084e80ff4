// Draws a chart, and offers it as a table and as a picture. The figures stand in the page; nothing is fetched.
var Charts = (function () {
  'use strict';
  // Okabe and Ito's colors, which the color-blind can tell, and four of Paul Tol's; "other", "absent" and "unknown" are gray.
  var COLORS = ['#0072B2', '#E69F00', '#009E73', '#CC79A7', '#56B4E9', '#D55E00', '#8172B3', '#B8A500', '#882255', '#44AA99', '#117733', '#CC6677'];
  var GRAY = '#8b949e';
  var figures = JSON.parse(document.getElementById('figures').textContent);

  function css(name) {
    return getComputedStyle(document.documentElement).getPropertyValue(name).trim();
  }

  function numbers(value) {
    return value === null || value === undefined ? '' : Number(value).toLocaleString('en-US');
  }

  function axes() {
    var text = { color: css('--soft') };
    var line = { lineStyle: { color: css('--line') } };
    return { axisLabel: text, axisLine: line, axisTick: line, splitLine: line };
  }

  function tooltip() {
    return {
      trigger: 'axis', confine: true, valueFormatter: numbers,
      backgroundColor: css('--ground'), borderColor: css('--line'), textStyle: { color: css('--ink') }
    };
  }

  function labels(chart) {
    return chart.labels || chart.rows.map(function (row) { return row[0]; });
  }

  // A version has the same color in every chart, and the newest comes first.
  function color(name, place, versions) {
    return name === 'other' || name === 'absent' || name === 'unknown' ? GRAY : COLORS[(versions.includes(name) ? versions.indexOf(name) : place) % COLORS.length];
  }

  function seriesNames(chart, versions) {
    var names = chart.columns.slice(1);
    return versions.filter(function (name) { return names.includes(name); })
      .concat(names.filter(function (name) { return !versions.includes(name); }));
  }

  function isAlone(value, at, values) {
    return Number.isFinite(value) && !Number.isFinite(values[at - 1]) && !Number.isFinite(values[at + 1]);
  }

  function overTime(chart, versions) {
    var isStack = chart.kind === 'STACK';
    var names = seriesNames(chart, versions);
    var hasNames = names.length > 1 || chart.id.startsWith('trend:');
    return {
      color: names.map(function (name, i) { return color(name, i, versions); }),
      legend: hasNames ? { type: 'scroll', top: 0, textStyle: { color: css('--ink') }, pageTextStyle: { color: css('--ink') } } : undefined,
      grid: { left: 8, right: 16, top: hasNames ? 40 : 16, bottom: 8, containLabel: true },
      xAxis: Object.assign(axes(), { type: 'category', data: chart.rows.map(function (row) { return row[0]; }) }),
      yAxis: Object.assign(axes(), { type: 'value', minInterval: 1 }),
      series: names.map(function (name) {
        var column = chart.columns.lastIndexOf(name);
        // A version without a figure is in "other". A day without any is a gap.
        var values = chart.rows.map(function (row) { return isStack && row.some(Number.isFinite) ? row[column] || 0 : row[column]; });
        return {
          name: name, type: 'line', stack: isStack && chart.rows.length > 1 ? 'all' : undefined,
          areaStyle: isStack ? { opacity: 0.75 } : undefined, data: values,
          // No line leads to a day between two gaps, so it needs a dot.
          showSymbol: values.some(isAlone), showAllSymbol: true,
          symbolSize: function (value, point) { return isAlone(value, point.dataIndex, values) ? 5 : 0; }
        };
      })
    };
  }

  // What stands beside a bar: its share, and for a feature or a version how much there is of it.
  function amount(chart, row) {
    if (row[2] === null) { return 'fewer than ' + figures.minGroup + ' installations'; }
    var atMost = row[chart.columns.indexOf('percent at most')];
    var percent = row[2] + (Number.isFinite(atMost) ? ' to ' + atMost : '') + '%';
    if (chart.kind !== 'SHARES' || row[3] === null) { return percent; }
    var short = new Intl.NumberFormat('en-US', { notation: 'compact', maximumSignificantDigits: 3 });
    return percent + ', ' + short.format(row[3]) + (row[4] === null ? '' : ' to ' + short.format(row[4])) +
      (chart.columns[3] === 'sum' ? ' in all' : ' a day');
  }

  function bars(chart, versions, width) {
    return {
      grid: { left: 8, right: chart.kind === 'SHARES' ? 150 : 56, top: 4, bottom: 4, containLabel: true },
      xAxis: Object.assign(axes(), { type: 'value', max: 100, show: false }),
      yAxis: Object.assign(axes(), {
        type: 'category', inverse: true, data: labels(chart),
        axisLabel: { color: css('--ink'), width: Math.max(140, width / 3), overflow: 'truncate' }
      }),
      series: [{
        type: 'bar', name: 'percent', barMaxWidth: 22,
        label: {
          show: true, position: 'right', color: css('--ink'),
          formatter: function (bar) { return amount(chart, chart.rows[bar.dataIndex]); }
        },
        data: chart.rows.map(function (row) {
          return { value: row[2] || 0, itemStyle: { color: color(row[0], 0, versions) } };
        })
      }]
    };
  }

  // One bar for each value, divided by the other field.
  function crossed(chart, versions) {
    var names = seriesNames(chart, versions);
    return {
      color: names.map(function (name, i) { return color(name, i, versions); }),
      legend: { type: 'scroll', top: 0, textStyle: { color: css('--ink') }, pageTextStyle: { color: css('--ink') } },
      grid: { left: 8, right: 16, top: 40, bottom: 8, containLabel: true },
      xAxis: Object.assign(axes(), { type: 'value' }),
      yAxis: Object.assign(axes(), { type: 'category', inverse: true, data: labels(chart) }),
      series: names.map(function (name) {
        var column = chart.columns.lastIndexOf(name);
        return {
          name: name, type: 'bar', stack: 'all',
          data: chart.rows.map(function (row, at) { return row[column]; })
        };
      })
    };
  }

  // A text that a spreadsheet would take for a formula gets an apostrophe, and stays text.
  function csv(header, rows) {
    return [header].concat(rows).map(function (row) {
      return row.map(function (cell) {
        var text = cell === null || cell === undefined ? '' : String(cell);
        if (typeof cell === 'string' && /^[=+\-@\t\r]/.test(text)) { text = "'" + text; }
        return /[",\r\n]/.test(text) ? '"' + text.replace(/"/g, '""') + '"' : text;
      }).join(',');
    }).join('\r\n') + '\r\n';
  }

  function table(chart) {
    var more = chart.installations || [];
    var names = labels(chart);
    var rows = chart.rows.map(function (row, i) { return [names[i]].concat(row.slice(1)); });
    return more.length === 0 ? [chart.columns, rows] : [
      chart.columns.concat('installations'),
      rows.map(function (row, i) { return row.concat(more[i]); })
    ];
  }

  function download(name, type, content) {
    var link = document.createElement('a');
    link.textContent = name.split('.').pop().toUpperCase();
    link.download = name;
    link.href = '#';
    link.addEventListener('click', function () {
      link.href = 'data:' + type + ';charset=utf-8,' + encodeURIComponent(content());
    });
    return link;
  }

  function offer(element, chart, drawing) {
    var figure = element.closest('figure');
    var old = figure.querySelector(':scope > .downloads');
    if (old) { old.remove(); }
    var name = element.closest('section').id + '-' + chart.id.replace(/[^a-zA-Z0-9.]+/g, '-');
    var links = document.createElement('p');
    links.className = 'downloads';
    links.append(
      download(name + '.csv', 'text/csv', function () { return csv.apply(null, table(chart)); }),
      download(name + '.svg', 'image/svg+xml', function () { return drawing.renderToSVGString ? drawing.renderToSVGString() : svg(element); }));
    figure.insertBefore(links, figure.querySelector(':scope > .topic'));
  }

  function svg(element) {
    var picture = element.querySelector('svg').cloneNode(true);
    picture.setAttribute('xmlns', 'http://www.w3.org/2000/svg');
    return new XMLSerializer().serializeToString(picture);
  }

  function draw(element, chart, product) {
    var isBars = chart.kind === 'BARS' || chart.kind === 'SHARES';
    var versions = /^versions?$|^versions\.spread$| by version$/.test(chart.id) ? product.versions : [];
    element.style.height = isBars || chart.kind === 'TABLE' ? (isBars ? 16 : 60) + 30 * chart.rows.length + 'px' : element.offsetWidth < 400 ? '14rem' : '20rem';
    echarts.dispose(element);
    var drawing = echarts.init(element, null, { renderer: 'svg' });
    drawing.setOption(Object.assign({ animation: false, tooltip: tooltip(), aria: { enabled: true } },
      (isBars ? bars : chart.kind === 'TABLE' ? crossed : overTime)(chart, versions, element.offsetWidth)));
    offer(element, chart, drawing);
  }

  function fillTable(element, chart) {
    var all = document.createElement('table');
    var head = all.createTHead().insertRow();
    var body = all.createTBody();
    chart.columns.forEach(function (name) { head.appendChild(document.createElement('th')).textContent = name; });
    table(chart)[1].forEach(function (row) {
      var line = body.insertRow();
      row.forEach(function (cell) { line.insertCell().textContent = typeof cell === 'number' ? numbers(cell) : cell; });
    });
    element.replaceChildren(all);
  }

  return { figures: figures, labels: labels, draw: draw, fillTable: fillTable, csv: csv, download: download };
})();
