// Draws the charts of the product that is looked at. The figures stand in the page; nothing is fetched.
(function () {
  'use strict';
  // Okabe and Ito's colors, which the color-blind can tell; "other", "absent" and "unknown" are gray.
  var COLORS = ['#0072B2', '#E69F00', '#009E73', '#CC79A7', '#56B4E9', '#D55E00', '#8172B3', '#B8A500'];
  var GRAY = '#8b949e';
  var figures = JSON.parse(document.getElementById('figures').textContent);
  var drawn = [];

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

  function overTime(chart, versions) {
    var isStack = chart.kind === 'STACK';
    var names = seriesNames(chart, versions);
    var hasNames = names.length > 1;
    return {
      color: names.map(function (name, i) { return color(name, i, versions); }),
      legend: hasNames ? { type: 'scroll', top: 0, textStyle: { color: css('--ink') }, pageTextStyle: { color: css('--ink') } } : undefined,
      grid: { left: 8, right: 16, top: hasNames ? 40 : 16, bottom: 8, containLabel: true },
      xAxis: Object.assign(axes(), { type: 'category', data: chart.rows.map(function (row) { return row[0]; }) }),
      yAxis: Object.assign(axes(), { type: 'value', minInterval: 1 }),
      series: names.map(function (name) {
        var column = chart.columns.lastIndexOf(name);
        return {
          name: name, type: 'line', stack: isStack ? 'all' : undefined,
          showSymbol: chart.rows.length < 3, areaStyle: isStack ? { opacity: 0.75 } : undefined,
          data: chart.rows.map(function (row) { return isStack && row[column] === null ? 0 : row[column]; })
        };
      })
    };
  }

  // What stands beside a bar: its share, and for a feature or a version how much there is of it.
  function amount(chart, row) {
    if (row[2] === null) { return 'fewer than ' + figures.minGroup + ' ' + chart.columns[1]; }
    if (chart.kind !== 'SHARES' || row[3] === null) { return row[2] + '%'; }
    var short = new Intl.NumberFormat('en-US', { notation: 'compact', maximumSignificantDigits: 3 });
    return row[2] + '%, ' + short.format(row[3]) + (row[4] === null ? '' : ' to ' + short.format(row[4])) +
      (chart.columns[3] === 'sum' ? ' in all' : ' a day');
  }

  function bars(chart, versions, width) {
    return {
      grid: { left: 8, right: chart.kind === 'SHARES' ? 120 : 56, top: 4, bottom: 4, containLabel: true },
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
    var sums = chart.rows.map(function (row) {
      return row.slice(1).reduce(function (sum, nodes) { return sum + nodes; }, 0) || 1;
    });
    return {
      color: names.map(function (name, i) { return color(name, i, versions); }),
      legend: { type: 'scroll', top: 0, textStyle: { color: css('--ink') }, pageTextStyle: { color: css('--ink') } },
      grid: { left: 8, right: 16, top: 40, bottom: 8, containLabel: true },
      xAxis: Object.assign(axes(), { type: 'value', max: 100 }),
      yAxis: Object.assign(axes(), { type: 'category', inverse: true, data: labels(chart) }),
      series: names.map(function (name) {
        var column = chart.columns.lastIndexOf(name);
        return {
          name: name, type: 'bar', stack: 'all',
          data: chart.rows.map(function (row, at) { return Math.round(1000 * row[column] / sums[at]) / 10; })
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
    figure.append(links);
  }

  function svg(element) {
    var picture = element.querySelector('svg').cloneNode(true);
    picture.setAttribute('xmlns', 'http://www.w3.org/2000/svg');
    return new XMLSerializer().serializeToString(picture);
  }

  function draw(element, chart, product) {
    var isBars = chart.kind === 'BARS' || chart.kind === 'SHARES';
    var versions = /^versions?$|^versions\.spread$| by version$/.test(chart.id) ? product.versions : [];
    element.style.height = isBars || chart.kind === 'TABLE' ? (isBars ? 16 : 60) + 30 * chart.rows.length + 'px' : '20rem';
    var drawing = echarts.init(element, null, { renderer: 'svg' });
    drawing.setOption(Object.assign({ animation: false, tooltip: tooltip(), aria: { enabled: true } },
      (isBars ? bars : chart.kind === 'TABLE' ? crossed : overTime)(chart, versions, element.offsetWidth)));
    drawn.push(drawing);
    offer(element, chart, drawing);
  }

  // Draws what a reader sees: a chart in a closed topic has no width.
  function drawOpen(section) {
    var product = figures.products.find(function (each) { return each.id === section.dataset.product; });
    product.charts.forEach(function (chart) {
      var element = section.querySelector('[data-chart="' + CSS.escape(chart.id) + '"]');
      if (element && element.offsetWidth > 0 && !element.firstChild && chart.rows.length > 0) { draw(element, chart, product); }
    });
    var chooser = section.querySelector('.crosses select');
    if (chooser && chooser.offsetWidth > 0) { cross(chooser, product); }
  }

  function cross(chooser, product) {
    if (!chooser.options.length) {
      product.crosses.forEach(function (chart) { chooser.add(new Option(chart.title, chart.id)); });
      chooser.addEventListener('change', function () { cross(chooser, product); });
    }
    var chart = product.crosses[chooser.selectedIndex];
    var figure = chooser.closest('figure');
    var element = figure.querySelector('.drawing');
    drawn = drawn.filter(function (drawing) { return drawing.getDom() !== element || drawing.dispose(); });
    draw(element, chart, product);
    element.nextElementSibling.textContent = chart.words;
    var rows = [chart.columns].concat(table(chart)[1]).map(function (row) {
      var line = document.createElement('tr');
      row.forEach(function (cell) { line.insertCell().textContent = typeof cell === 'number' ? numbers(cell) : cell; });
      return line;
    });
    var all = document.createElement('table');
    all.append.apply(all, rows);
    figure.querySelector('.scroll').replaceChildren(all);
  }

  // The part behind the # names a product, and "/all" opens everything, to print it or to search it.
  // Some programs write the slash as %2F when they pass a link on.
  function show() {
    drawn.forEach(function (drawing) { drawing.dispose(); });
    drawn = [];
    var sections = Array.from(document.querySelectorAll('section[data-product]'));
    var wanted = location.hash.slice(1).split(/\/|%2F/i);
    var chosen = sections.find(function (section) { return section.id === wanted[0]; }) || sections[0];
    sections.forEach(function (section) { section.hidden = section !== chosen; });
    document.querySelectorAll('nav a').forEach(function (link) {
      link.setAttribute('aria-current', String(Boolean(chosen) && link.hash === '#' + chosen.id));
    });
    if (chosen) {
      if (wanted[1] === 'all') {
        chosen.querySelectorAll('details.topic').forEach(function (topic) { topic.open = true; });
      }
      drawOpen(chosen);
    }
  }

  document.querySelectorAll('details.topic').forEach(function (topic) {
    topic.addEventListener('toggle', function () { drawOpen(topic.closest('section')); });
  });
  show();
  addEventListener('hashchange', show);
  addEventListener('resize', function () { drawn.forEach(function (drawing) { drawing.resize(); }); });
  matchMedia('(prefers-color-scheme: dark)').addEventListener('change', show);
})();
